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
    /// Removes the inherited <c>traceparent</c> header from an outgoing grain call. Orleans overwrites the header only
    /// if the call is sampled. An unsampled call would keep the old value, and its child spans would get the wrong
    /// parent.
    /// </summary>
    private static Task ClearTraceParentAsync(IOutgoingGrainCallContext context)
    {
        RequestContext.Remove("traceparent");
        return context.Invoke();
    }
}
