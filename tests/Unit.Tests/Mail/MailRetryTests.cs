namespace Actors.Unit.Tests.Mail;

public sealed class MailRetryTests
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData(1, 48, 72)]
    [InlineData(2, 96, 144)]
    [InlineData(10, 2880, 4320)]
    public void Next_AfterAnAttempt_BacksOffWithTwentyPercentJitter(int tries, int minSeconds, int maxSeconds)
    {
        var pause = (MailRetry.GetNextAttempt(tries, s_now)!.Value - s_now).TotalSeconds;

        Assert.InRange(pause, minSeconds, maxSeconds);
    }

    [Fact]
    public void Next_AfterTheLastAttempt_ReturnsNull() =>
        Assert.Null(MailRetry.GetNextAttempt(MailRetry.MaxAttempts, s_now));
}
