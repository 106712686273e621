using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Actors.Silo.Hosting;

/// <summary>
/// Serves /healthz and /readyz for a silo. It runs outside the host, so that /healthz also succeeds during startup and
/// shutdown, both of which can take a long time.
/// </summary>
public sealed class SiloHealth(IServiceProvider services)
{
    private readonly IHostApplicationLifetime _lifetime = services.GetRequiredService<IHostApplicationLifetime>();

    /// <summary>Starts listening. Dispose the result to stop.</summary>
    /// <exception cref="IOException">The port is already in use.</exception>
    public Task<IDisposable> ListenAsync(int port) =>
        InternalListener.StartAsync(
            services,
            "Cluster:HealthPort",
            kestrel => kestrel.ListenAnyIP(port),
            HandleRequestAsync
        );

    private async Task HandleRequestAsync(HttpContext context)
    {
        var (status, text) = context.Request.Path.Value switch
        {
            "/healthz" => (StatusCodes.Status200OK, "alive"),
            "/readyz" => await FindReadinessProblemAsync(context.RequestAborted) is { } problem
                ? (StatusCodes.Status503ServiceUnavailable, problem)
                : (StatusCodes.Status200OK, "ready"),
            _ => (StatusCodes.Status404NotFound, "A silo serves only /healthz and /readyz."),
        };
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/plain";
        await context.Response.WriteAsync(text, context.RequestAborted);
    }

    private async Task<string?> FindReadinessProblemAsync(CancellationToken cancellationToken)
    {
        // Return early during startup and shutdown. The health checks use the host's services, which are not available
        // then.
        if (_lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return "The silo is stopping.";
        }

        if (!_lifetime.ApplicationStarted.IsCancellationRequested)
        {
            return "The silo has not joined the cluster yet.";
        }

        if (!services.GetRequiredService<RestoreGate>().IsOpen)
        {
            return "The erasures are being applied again after a restore.";
        }

        var report = await services.GetRequiredService<HealthCheckService>().CheckHealthAsync(cancellationToken);
        return report
            .Entries.Where(check => check.Value.Status is not HealthStatus.Healthy)
            .Select(check => check.Value.Description ?? check.Key)
            .FirstOrDefault();
    }
}
