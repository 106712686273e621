namespace Actors.Api.Hosting;

/// <summary>/healthz: the process lives. /readyz: it can do its work.</summary>
internal static class HealthEndpoints
{
    public static void MapHealth(this IEndpointRouteBuilder app)
    {
        app.MapGet("/healthz", () => Results.Ok(new Liveness("ok")))
            .WithTags("Health")
            .WithName("health")
            .WithSummary("Always ok while the process lives.")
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
                    var (storage, grains) = (
                        await checks.StorageProblemAsync(cancellationToken),
                        await checks.GrainsProblemAsync(cancellationToken)
                    );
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
            .WithSummary("Whether storage takes writes and grains answer.")
            .Produces<Readiness>()
            .Produces<Readiness>(StatusCodes.Status503ServiceUnavailable);
    }
}

/// <summary>What this process cannot do its work without. Each says why it fails, without anything secret; null when it is fine.</summary>
internal sealed partial class ReadinessChecks(
    Tables storage,
    IGrainFactory grains,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<ReadinessChecks> logger
)
{
    private const string Nobody = "readyz";
    private static readonly TimeSpan s_probeInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_patience = TimeSpan.FromMilliseconds(500);

    /// <summary>A silo that hangs is replaced by then; the grain of this check may be in it, while others answer.</summary>
    private static readonly TimeSpan s_tolerance = TimeSpan.FromSeconds(6);

    private DateTimeOffset _probedAt = DateTimeOffset.MinValue;
    private DateTimeOffset _answeredAt = DateTimeOffset.MinValue;

    /// <summary>One real write, at most once a second however often it is asked.</summary>
    public async ValueTask<string?> StorageProblemAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        if (now - _probedAt >= s_probeInterval || storage.Problem is not null)
        {
            _probedAt = now;
            await storage.ProbeAsync(cancellationToken);
        }

        return storage.Problem;
    }

    /// <summary>One real call of a grain that has nothing to do.</summary>
    public async ValueTask<string?> GrainsProblemAsync(CancellationToken cancellationToken)
    {
        if (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return "The process is stopping.";
        }

        try
        {
            await grains.GetCampaignGrain(Nobody).GetAsync().WaitAsync(s_patience, time, cancellationToken);
            _answeredAt = time.GetUtcNow();
            return null;
        }
        catch (Exception failure) when (failure is not OperationCanceledException)
        {
            if (time.GetUtcNow() - _answeredAt < s_tolerance)
            {
                return null;
            }

            NoAnswer(logger, failure);
            return "Grains do not answer.";
        }
    }

    [LoggerMessage(EventId = 1, Level = LogLevel.Warning, Message = "A grain that has nothing to do did not answer")]
    private static partial void NoAnswer(ILogger logger, Exception failure);
}

/// <summary>Whether the process lives.</summary>
internal sealed record Liveness(string Status);

/// <summary>Whether the process can do its work.</summary>
/// <param name="Printing">What it can print; a missing converter makes no process unready.</param>
internal sealed record Readiness(
    string Status,
    IReadOnlyList<ReadinessResult> Checks,
    Printing.PrintableFormats Printing
);

/// <summary>One of the things it needs.</summary>
internal sealed record ReadinessResult(string Name, bool Ok, string? Reason);
