using System.Diagnostics;
using System.Runtime.CompilerServices;
using OpenTelemetry.Trace;

namespace Actors.Silo.Telemetry;

/// <summary>
/// Starts traces only for HTTP requests and calls to the application's SignalR hubs. Timers, reminders and console
/// polling are not traced.
/// </summary>
internal sealed class RequestSampler(double ratio) : Sampler
{
    /// <summary>The maximum number of child spans per span. Without a limit, one import could create 100,000.</summary>
    public const int MaxChildSpans = 50;

    private readonly ParentBasedSampler _requestSampler = new(new TraceIdRatioBasedSampler(ratio));
    private readonly ConditionalWeakTable<Activity, StrongBox<int>> _childCounts = [];

    public override SamplingResult ShouldSample(in SamplingParameters samplingParameters) =>
        IsRequest(samplingParameters)
            ? _requestSampler.ShouldSample(samplingParameters)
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

        // Child spans are counted per parent Activity. If the parent is not the current Activity, for example because
        // it is in another process, they cannot be counted. Record the span anyway.
        if (Activity.Current is not { } local || local.SpanId != parent.SpanId)
        {
            return true;
        }

        // Ignore children of a finished span. A background loop that a request started inherits the request's span, and
        // may run for hours afterwards.
        if (local.IsStopped)
        {
            return false;
        }

        return Interlocked.Increment(ref _childCounts.GetOrCreateValue(local).Value) <= MaxChildSpans;
    }
}
