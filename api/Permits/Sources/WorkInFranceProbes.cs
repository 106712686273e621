using System.Net.Mime;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Api.Permits;

/// <summary>The health probes of work-in-france, for the monitors and load balancers that were set up for it.</summary>
internal static class WorkInFranceProbes
{
    // Monitors may compare the body, so these texts are spelled exactly as work-in-france spells them.
    private const string LiveText = "Live OK";
    private const string ReadyText = "Readi OK";

    public static void MapWorkInFranceProbes(this IEndpointRouteBuilder app)
    {
        var probes = app.MapGroup("/api").WithTags("Permits").AsForeignProtocol();
        probes
            .MapGet("liveness", () => Results.Text(LiveText))
            .WithName("getWorkInFranceLiveness")
            .WithSummary($"Liveness probe. Returns `{LiveText}` while the process is running.")
            .Produces<string>(StatusCodes.Status200OK, MediaTypeNames.Text.Plain);
        probes
            .MapGet("readiness", CheckReadinessAsync)
            .WithName("getWorkInFranceReadiness")
            .WithSummary($"Readiness probe. Returns `{ReadyText}` if the checks of /readyz pass, and otherwise 503.")
            .Produces<string>(StatusCodes.Status200OK, MediaTypeNames.Text.Plain);
    }

    private static async Task<IResult> CheckReadinessAsync(
        HealthCheckService checks,
        CancellationToken cancellationToken
    )
    {
        var report = await checks.CheckHealthAsync(cancellationToken);
        return report.Status is HealthStatus.Healthy ? Results.Text(ReadyText) : Problem.Unavailable.ToResult();
    }
}
