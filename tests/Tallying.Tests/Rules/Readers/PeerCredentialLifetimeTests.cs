namespace Actors.Tallying.Tests.Rules;

public sealed class PeerCredentialLifetimeTests
{
    [Theory]
    [InlineData(1, 3, 4 * 24)]
    [InlineData(-1, 20, 7 * 24)]
    [InlineData(-3, -1, 12)]
    [InlineData(8, 9, 12)]
    [InlineData(-1, 90, 12)]
    public void GetDefault_CoversOnlyANearEventOfLimitedLength(int firstDay, int lastDay, int hours)
    {
        var today = new DateOnly(2027, 6, 10);
        var details = new EventDetails("UTC", today.AddDays(firstDay), today.AddDays(lastDay));
        var now = new DateTimeOffset(today, TimeOnly.MinValue, TimeSpan.Zero);

        var lifetime = PeerCredentialLifetime.GetDefault(EntryRules.CreateDefault("UTC") with { Event = details }, now);

        Assert.Equal(TimeSpan.FromHours(hours), lifetime);
    }
}
