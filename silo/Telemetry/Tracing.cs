using OpenTelemetry.Trace;

namespace Actors.Silo.Telemetry;

/// <summary>Propagates trace context through grain calls. Adds no call filters unless tracing is enabled.</summary>
internal static class Tracing
{
    public static ISiloBuilder AddTracing(this ISiloBuilder silo) =>
        IsEnabled(silo.Services)
            ? silo.AddOutgoingGrainCallFilter(ClearTraceParentAsync).AddActivityPropagation()
            : silo;

    public static IClientBuilder AddTracing(this IClientBuilder client) =>
        IsEnabled(client.Services)
            ? client.AddOutgoingGrainCallFilter(ClearTraceParentAsync).AddActivityPropagation()
            : client;

    private static bool IsEnabled(IServiceCollection services) =>
        services.Any(service => service.ServiceType == typeof(TracerProvider));

    /// <summary>
    /// Removes the inherited <c>traceparent</c> from an outgoing grain call. Otherwise a call that is not sampled would
    /// pass it on, and downstream calls would be attached to the original caller's trace.
    /// </summary>
    private static Task ClearTraceParentAsync(IOutgoingGrainCallContext context)
    {
        RequestContext.Remove("traceparent");
        return context.Invoke();
    }
}
