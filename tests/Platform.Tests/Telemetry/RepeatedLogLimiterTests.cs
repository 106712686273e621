using Actors.Api.Auth;
using Actors.Silo.Telemetry;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Platform.Tests.Telemetry;

public sealed class RepeatedLogLimiterTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void RepeatedWarning_IsSuppressedAndCounted_WhileOtherWarningsAreStillLogged()
    {
        var limiter = new RepeatedLogLimiter(_time);

        Assert.Equal(3, Enumerable.Range(0, 100).Count(call => limiter.ShouldWrite(CreateWarning("Polly", 1), out _)));
        Assert.True(limiter.ShouldWrite(CreateWarning("Polly", 2), out _));
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(limiter.ShouldWrite(CreateWarning("Polly", 1), out var note));
        Assert.Equal(" (97 similar entries were suppressed)", note);
    }

    [Fact]
    public void Warning_AboutALostAuditEvent_IsNeverSuppressed()
    {
        var limiter = new RepeatedLogLimiter(_time);

        Assert.Equal(
            100,
            Enumerable
                .Range(0, 100)
                .Count(call => limiter.ShouldWrite(CreateWarning(typeof(AuditTrail).FullName!, 1), out _))
        );
    }

    private static LogEntry<string> CreateWarning(string category, int id) =>
        new(LogLevel.Warning, category, id, "", exception: null, (text, _) => text);
}
