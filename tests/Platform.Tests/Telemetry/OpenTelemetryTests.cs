using System.Diagnostics;
using Actors.Silo.Telemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Trace;

namespace Actors.Platform.Tests.Telemetry;

/// <summary>
/// Tests the OpenTelemetry setup. Trace export is tested in System.Tests instead, because in this process the traces of
/// concurrent tests would mix.
/// </summary>
public sealed class OpenTelemetryTests(SharedApiFactory plain)
{
    [Fact]
    public void Span_WithAnException_HasItsMessageRemoved()
    {
        using var span = new Activity("call")
            .SetTag("exception.message", "Ada")
            .SetTag("exception.type", "IOException")
            .AddException(new IOException("Ada"))
            .SetStatus(ActivityStatusCode.Error, "Ada");
        using var scrubber = new SpanScrubber();

        scrubber.OnEnd(span);

        Assert.Equal("exception.type", Assert.Single(span.TagObjects).Key);
        Assert.Empty(Assert.Single(span.Events).Tags);
        Assert.Equal((ActivityStatusCode.Error, null), (span.Status, span.StatusDescription));
    }

    [Fact]
    public void Api_WithoutACollector_RegistersNoTelemetry()
    {
        Assert.Null(plain.Services.GetService<TracerProvider>());
        Assert.Null(plain.Services.GetService<MeterProvider>());
        Assert.DoesNotContain(plain.Services.GetServices<IOutgoingGrainCallFilter>(), filter =>
            filter.GetType().Assembly == typeof(ClientBuilderExtensions).Assembly
        );
    }
}
