namespace Actors.Api.Hosting;

/// <summary>Holds back every request but the health checks while the <see cref="RestoreGate"/> is closed.</summary>
internal sealed class RestoreGateMiddleware(RequestDelegate next, RestoreGate gate)
{
    /// <summary>The gate usually opens within this time, so that most callers see no error.</summary>
    private static readonly TimeSpan s_maxWait = TimeSpan.FromSeconds(5);

    public Task InvokeAsync(HttpContext http) =>
        gate.IsOpen || http.Request.Path.Value is HealthEndpoints.LivenessPath or HealthEndpoints.ReadinessPath
            ? next(http)
            : InvokeOnceOpenAsync(http);

    private async Task InvokeOnceOpenAsync(HttpContext http)
    {
        await gate.WaitAsync(http.RequestAborted)
            .WaitAsync(s_maxWait, TimeProvider.System, http.RequestAborted)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (gate.IsOpen)
        {
            await next(http);
            return;
        }

        await http.WriteProblemAsync(Problem.Busy);
    }
}
