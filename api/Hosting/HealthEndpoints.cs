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
