using Actors.Silo.Telemetry;
using Microsoft.Extensions.DependencyInjection.Extensions;
using OpenTelemetry.Trace;

namespace Actors.Api.Operations;

/// <summary>Adds the telemetry that is specific to API processes: request traces and status metrics.</summary>
internal static class ApiTelemetry
{
    private static readonly PathString[] s_untracedPaths =
    [
        "/healthz",
        "/readyz",
        "/hubs",
        "/_blazor",
        "/_framework",
        "/assets",
        "/orleans",
    ];

    public static void AddApiTelemetry(this IHostApplicationBuilder builder)
    {
        builder.Services.TryAddSingleton<SecretMasker>();
        var isStandalone = builder.Services.GetSettings<ConnectionStringsOptions>().Actors is null;
        var isEnabled = builder.AddTelemetry(isStandalone ? ProcessRole.Standalone : ProcessRole.Api);
        if (isEnabled)
        {
            builder.Services.ConfigureOpenTelemetryTracerProvider(traces =>
                traces.AddAspNetCoreInstrumentation(requests => requests.Filter = IsTraced)
            );
            builder.Services.AddHostedService<StatusMetrics>();
        }
    }

    /// <summary>
    /// Returns whether to trace a request. Health probes, static files and long-lived connections are not traced. Calls
    /// over a hub connection get their own traces instead.
    /// </summary>
    private static bool IsTraced(HttpContext http) =>
        http.Request.Headers.SecWebSocketVersion.Count == 0
        && !Array.Exists(s_untracedPaths, path =>
            http.Request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase)
        );
}
