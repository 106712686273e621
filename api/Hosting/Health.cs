namespace Actors.Api.Hosting;

/// <summary>The liveness probe /healthz and the readiness probe /readyz.</summary>
internal static class HealthEndpoints
{
    public static void MapHealth(this IEndpointRouteBuilder app)
    {
        app.MapGet("/healthz", () => Results.Ok(new Liveness("ok")))
            .WithTags("Health")
            .WithName("health")
            .WithSummary("Liveness probe. Always succeeds while the process is running.")
            .Produces<Liveness>();
        app.MapGet(
                "/readyz",
                async (
                    ReadinessChecks checks,
                    Printing.DocumentConverter converter,
                    HttpContext http,
                    CancellationToken cancellationToken
                ) =>
                {
                    var storage = await checks.CheckStorageAsync(cancellationToken);
                    var grains = await checks.CheckGrainsAsync(cancellationToken);
                    ReadinessResult[] results =
                    [
                        new("storage", storage is null, storage),
                        new("grains", grains is null, grains),
                    ];
                    var printable = await converter.DescribeAsync();
                    if (Array.TrueForAll(results, result => result.Ok))
                    {
                        return Results.Ok(new Readiness("ready", results, printable));
                    }

                    http.Response.Headers.RetryAfter = ProblemServices.RetryAfterSeconds;
                    return Results.Json(
                        new Readiness("unready", results, printable),
                        statusCode: StatusCodes.Status503ServiceUnavailable
                    );
                }
            )
            .WithTags("Health")
            .WithName("ready")
            .WithSummary("Readiness probe. Checks that the database accepts writes and that grains respond.")
            .Produces<Readiness>()
            .Produces<Readiness>(StatusCodes.Status503ServiceUnavailable);
    }
}

/// <summary>
/// Checks the dependencies of this process. Each check returns null if it passes, or else a reason without secrets.
/// </summary>
internal sealed partial class ReadinessChecks(
    Tables storage,
    IGrainFactory grains,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<ReadinessChecks> logger
)
{
    private const string ProbeGrainKey = "readyz";
    private static readonly TimeSpan s_probeInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_grainTimeout = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How long grain failures are ignored. The probe grain may be on a hung silo while other grains respond, and such
    /// a silo is replaced within this time.
    /// </summary>
    private static readonly TimeSpan s_gracePeriod = TimeSpan.FromSeconds(6);

    private DateTimeOffset _probedAt = DateTimeOffset.MinValue;
    private DateTimeOffset _grainRespondedAt = DateTimeOffset.MinValue;

    /// <summary>Checks the database with a real write. A successful result is cached for one second.</summary>
    public async ValueTask<string?> CheckStorageAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now - _probedAt >= s_probeInterval || storage.Problem is not null)
        {
            _probedAt = now;
            await storage.ProbeAsync(cancellationToken);
        }

        return storage.Problem;
    }

    /// <summary>Checks the silos with a real call to an idle grain.</summary>
    public async ValueTask<string?> CheckGrainsAsync(CancellationToken cancellationToken)
    {
        if (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return "The process is stopping.";
        }

        try
        {
            await grains.GetCampaignGrain(ProbeGrainKey).GetAsync().WaitAsync(s_grainTimeout, time, cancellationToken);
            _grainRespondedAt = time.GetUtcNow();
            return null;
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            if (time.GetUtcNow() - _grainRespondedAt < s_gracePeriod)
            {
                return null;
            }

            LogProbeFailed(logger, exception);
            return "Grains are not responding.";
        }
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Warning, Message = "The readiness probe's grain call failed")]
    private static partial void LogProbeFailed(ILogger logger, Exception exception);
}

/// <summary>The response of the liveness probe.</summary>
/// <param name="Status">Always <c>ok</c>.</param>
internal sealed record Liveness(string Status);

/// <summary>The response of the readiness probe.</summary>
/// <param name="Status"><c>ready</c> or <c>unready</c>.</param>
/// <param name="Printing">The printable formats. A missing converter does not affect readiness.</param>
internal sealed record Readiness(
    string Status,
    IReadOnlyList<ReadinessResult> Checks,
    Printing.PrintableFormats Printing
);

/// <summary>The result of one readiness check.</summary>
/// <param name="Name"><c>storage</c> or <c>grains</c>.</param>
/// <param name="Reason">Why the check failed, or null if it passed.</param>
internal sealed record ReadinessResult(string Name, bool Ok, string? Reason);
