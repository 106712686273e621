using System.Collections.Frozen;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using OpenTelemetry;
using OpenTelemetry.Trace;

namespace Actors.Silo.Telemetry;

/// <summary>Carries traces through grain calls. Without a collector the calls pass no filter.</summary>
internal static class Tracing
{
    public static ISiloBuilder AddTracing(this ISiloBuilder silo) =>
        IsOn(silo.Services) ? silo.AddOutgoingGrainCallFilter(ForgetParentAsync).AddActivityPropagation() : silo;

    public static IClientBuilder AddTracing(this IClientBuilder client) =>
        IsOn(client.Services) ? client.AddOutgoingGrainCallFilter(ForgetParentAsync).AddActivityPropagation() : client;

    private static bool IsOn(IServiceCollection services) =>
        services.Any(service => service.ServiceType == typeof(TracerProvider));

    /// <summary>A call that gets no span would pass on the parent that its own caller sent, and so return into the trace.</summary>
    private static Task ForgetParentAsync(IOutgoingGrainCallContext context)
    {
        RequestContext.Remove("traceparent");
        return context.Invoke();
    }
}

/// <summary>Only requests and calls of our hubs begin a trace; timers, reminders and the console's polling do not.</summary>
internal sealed class RequestSampler(double ratio) : Sampler
{
    /// <summary>An import calls 100,000 grains.</summary>
    public const int MaxChildren = 50;

    private readonly ParentBasedSampler _requests = new(new TraceIdRatioBasedSampler(ratio));
    private readonly ConditionalWeakTable<Activity, StrongBox<int>> _children = [];

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        IsRequest(samplingParameters)
            ? _requests.ShouldSample(samplingParameters)
            : new(TakesChild(samplingParameters.ParentContext));

    private static bool IsRequest(in SamplingParameters span) =>
        span.Name is "Microsoft.AspNetCore.Hosting.HttpRequestIn"
        || (
            span is { Name: "Microsoft.AspNetCore.SignalR.Server.InvocationIn", Tags: { } tags }
            && tags.Any(tag =>
                tag is { Key: "rpc.service", Value: string hub } && hub.StartsWith("Actors.", StringComparison.Ordinal)
            )
        );

    /// <summary>A loop that a request has started, such as gossip, inherits its span and may outlive it by hours.</summary>
    private bool TakesChild(ActivityContext parent) =>
        parent.TraceFlags.HasFlag(ActivityTraceFlags.Recorded)
        && (
            Activity.Current is not { } local
            || local.SpanId != parent.SpanId
            || (!local.IsStopped && Interlocked.Increment(ref _children.GetOrCreateValue(local).Value) <= MaxChildren)
        );
}

/// <summary>Keeps only the tags that are known to be harmless: paths, grain ids and the texts of exceptions hold keys, pins and names.</summary>
internal sealed class SpanScrubber : BaseProcessor<Activity>
{
    private static readonly FrozenSet<string> s_kept = FrozenSet.Create(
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
        foreach (var tag in data.TagObjects.Where(tag => !s_kept.Contains(tag.Key)).ToList())
        {
            data.SetTag(tag.Key, null);
        }

        foreach (ref var happened in data.EnumerateEvents())
        {
            happened = new ActivityEvent(happened.Name, happened.Timestamp);
        }

        data.SetStatus(data.Status, description: null);
    }
}
