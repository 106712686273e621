using System.Runtime.ExceptionServices;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Api.Hosting;

/// <summary>The liveness probe /healthz and the readiness probe /readyz.</summary>
/// <remarks>
/// These are route handlers, because <c>MapHealthChecks</c> accepts every HTTP method and is missing from OpenAPI.
/// </remarks>
internal static class HealthEndpoints
{
    public const string LivenessPath = "/healthz";
    public const string ReadinessPath = "/readyz";

    private const string StorageCheck = "storage";
    private const string GrainsCheck = "grains";

    public static void AddHealth(this IServiceCollection services)
    {
        services.AddSingleton<DatabaseHealthCheck>();
        services.AddSingleton<GrainsHealthCheck>();
        services.AddHostedService<ReadinessDetailLoader>();
        services.AddHealthChecks().AddCheck<DatabaseHealthCheck>(StorageCheck).AddCheck<GrainsHealthCheck>(GrainsCheck);
    }

    public static void MapHealth(this IEndpointRouteBuilder app)
    {
        app.MapGet(LivenessPath, () => Results.Ok(new LivenessResponse("ok")))
            .WithTags("Health")
            .WithName("health")
            .WithSummary("Liveness probe. Always succeeds while the process is running.")
            .Produces<LivenessResponse>();
        app.MapGet(
                ReadinessPath,
                async (
                    HealthCheckService checks,
                    [FromServices] IEnumerable<IReadinessDetail> details,
                    HttpContext http,
                    CancellationToken cancellationToken
                ) =>
                {
                    var report = await checks.CheckHealthAsync(cancellationToken);
                    ReadinessCheckResult[] results = [GetResult(report, StorageCheck), GetResult(report, GrainsCheck)];
                    var isReady = report.Status is HealthStatus.Healthy;
                    var response = new ReadinessResponse(isReady ? "ready" : "unready", results);
                    foreach (var detail in details)
                    {
                        response = await detail.AddToAsync(response);
                    }

                    if (isReady)
                    {
                        return Results.Ok(response);
                    }

                    http.Response.Headers.RetryAfter = ProblemServices.RetryAfterSeconds;
                    return Results.Json(response, statusCode: StatusCodes.Status503ServiceUnavailable);
                }
            )
            .WithTags("Health")
            .WithName("ready")
            .WithSummary("Readiness probe. Checks that the database accepts writes and that grains respond.")
            .Produces<ReadinessResponse>()
            .Produces<ReadinessResponse>(StatusCodes.Status503ServiceUnavailable);
    }

    private static ReadinessCheckResult GetResult(HealthReport report, string name)
    {
        var entry = report.Entries[name];
        if (entry.Exception is { } unexpected)
        {
            // The check threw, so its description is the exception's message, which anonymous callers must not see.
            // Rethrow the exception instead of returning that description.
            ExceptionDispatchInfo.Throw(unexpected);
        }

        return new ReadinessCheckResult(name, entry.Status is HealthStatus.Healthy, entry.Description);
    }
}

/// <summary>The response of the liveness probe.</summary>
/// <param name="Status">Always <c>ok</c>.</param>
internal sealed record LivenessResponse(string Status);

/// <summary>The response of the readiness probe.</summary>
/// <param name="Status"><c>ready</c> or <c>unready</c>.</param>
public sealed record ReadinessResponse(string Status, IReadOnlyList<ReadinessCheckResult> Checks) : ExtensibleResponse;

/// <summary>The result of one readiness check.</summary>
/// <param name="Name"><c>storage</c> or <c>grains</c>.</param>
/// <param name="Reason">Why the check failed, or null if it passed.</param>
public sealed record ReadinessCheckResult(string Name, bool Ok, string? Reason);
