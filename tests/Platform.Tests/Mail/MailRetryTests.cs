namespace Actors.Platform.Tests.Mail;

public sealed class MailRetryTests
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(1, 48, 72)]
    [InlineData(2, 96, 144)]
    [InlineData(10, 2880, 4320)]
    public void GetNextAttempt_AfterAFailure_BacksOffWithTwentyPercentJitter(int tries, int minSeconds, int maxSeconds)
    {
        var pause = (MailRetry.GetNextAttemptTime(tries, s_now)!.Value - s_now).TotalSeconds;

        Assert.InRange(pause, minSeconds, maxSeconds);
    }

    [Fact]
    public void GetNextAttempt_AfterTheLastAttempt_ReturnsNull() =>
        Assert.Null(MailRetry.GetNextAttemptTime(MailRetry.MaxAttempts, s_now));
}
