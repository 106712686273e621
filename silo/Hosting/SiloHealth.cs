using Microsoft.AspNetCore.Http;

namespace Actors.Silo.Hosting;

/// <summary>
/// /healthz and /readyz of a silo. It listens outside the host, whose services wait for the database when they are made: the
/// process is alive during that wait, and while it hands its grains over.
/// </summary>
internal sealed class SiloHealth(IServiceProvider services)
{
    private readonly IHostApplicationLifetime _lifetime = services.GetRequiredService<IHostApplicationLifetime>();

    /// <summary>Answers until the result is disposed.</summary>
    /// <exception cref="IOException">The port is taken.</exception>
    public Task<IDisposable> ListenAsync(int port) =>
        InternalListener.StartAsync(services, "Cluster:HealthPort", kestrel => kestrel.ListenAnyIP(port), AnswerAsync);

    private Task AnswerAsync(HttpContext context)
    {
        var (status, text) = context.Request.Path.Value switch
        {
            "/healthz" => (StatusCodes.Status200OK, "alive"),
            "/readyz" => Problem() is { } problem
                ? (StatusCodes.Status503ServiceUnavailable, problem)
                : (StatusCodes.Status200OK, "ready"),
            _ => (StatusCodes.Status404NotFound, "A silo answers /healthz and /readyz."),
        };
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/plain";
        return context.Response.WriteAsync(text, context.RequestAborted);
    }

    private string? Problem() =>
        _lifetime.ApplicationStopping.IsCancellationRequested ? "The silo is stopping."
        : !_lifetime.ApplicationStarted.IsCancellationRequested ? "The silo has not joined the cluster yet."
        : !services.GetRequiredService<DatabaseWatch>().SeesDatabase ? "The database does not answer."
        : null;
}
