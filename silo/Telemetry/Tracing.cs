using System.Collections.Frozen;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using OpenTelemetry;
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
    /// Removes the inherited trace parent. Otherwise an unsampled call would forward its caller's parent, and later
    /// calls would reappear in that trace.
    /// </summary>
    private static Task ClearTraceParentAsync(IOutgoingGrainCallContext context)
    {
        RequestContext.Remove("traceparent");
        return context.Invoke();
    }
}

/// <summary>
/// Starts traces only for HTTP requests and calls to the application's SignalR hubs. Timers, reminders and console
/// polling are not traced.
/// </summary>
internal sealed class RequestSampler(double ratio) : Sampler
{
    /// <summary>The maximum number of child spans per span. A single import can call 100,000 grains.</summary>
    public const int MaxChildren = 50;

    private readonly ParentBasedSampler _requests = new(new TraceIdRatioBasedSampler(ratio));
    private readonly ConditionalWeakTable<Activity, StrongBox<int>> _children = [];

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        IsRequest(samplingParameters)
            ? _requests.ShouldSample(samplingParameters)
            : new(ShouldSampleChild(samplingParameters.ParentContext));

    private static bool IsRequest(in SamplingParameters span) =>
        span.Name is "Microsoft.AspNetCore.Hosting.HttpRequestIn"
        || (
            span is { Name: "Microsoft.AspNetCore.SignalR.Server.InvocationIn", Tags: { } tags }
            && tags.Any(tag =>
                tag is { Key: "rpc.service", Value: string hub } && hub.StartsWith("Actors.", StringComparison.Ordinal)
            )
        );

    private bool ShouldSampleChild(ActivityContext parent)
    {
        if (!parent.TraceFlags.HasFlag(ActivityTraceFlags.Recorded))
        {
            return false;
        }

        // Children can be counted only if the parent is the current activity in this process.
        if (Activity.Current is not { } local || local.SpanId != parent.SpanId)
        {
            return true;
        }

        // A background loop started by a request, such as gossip, inherits its span and may outlive it by hours.
        if (local.IsStopped)
        {
            return false;
        }

        return Interlocked.Increment(ref _children.GetOrCreateValue(local).Value) <= MaxChildren;
    }
}

/// <summary>
/// Removes all span tags that are not on an allowlist, because paths, grain ids and exception messages can contain
/// keys, pins and personal names.
/// </summary>
internal sealed class SpanScrubber : BaseProcessor<Activity>
{
    private static readonly FrozenSet<string> s_allowedTags = FrozenSet.Create(
        StringComparer.Ordinal,
        "http.request.method",
        "http.route",
        "http.response.status_code",
        "url.scheme",
        "network.protocol.version",
        "server.address",
        "server.port",
        "rpc.system",
        "rpc.system.name",
        "rpc.service",
        "rpc.method",
        "orleans.grain.type",
        "orleans.silo.id",
        "orleans.storage.state.name",
        "db.system.name",
        "db.query.text",
        "error.type",
        "exception.type"
    );

    public override void OnEnd(Activity data)
    {
        foreach (var tag in data.TagObjects.Where(tag => !s_allowedTags.Contains(tag.Key)).ToList())
        {
            data.SetTag(tag.Key, null);
        }

        foreach (ref var spanEvent in data.EnumerateEvents())
        {
            spanEvent = new ActivityEvent(spanEvent.Name, spanEvent.Timestamp);
        }

        data.SetStatus(data.Status, description: null);
    }
}
