namespace Actors.Tallying.Tests.Rules;

public sealed class PassReminderRulesTests
{
    private static readonly DateTimeOffset s_now = new(2027, 6, 1, 0, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(null, 24 * 100, 0, 30)]
    [InlineData(0, 24 * 11, 0, 5)]
    [InlineData(-24 * 300, 24 * 30, 1, 14)]
    [InlineData(24 * 5, 24 * 6, 0, null)]
    [InlineData(10, 26, 0, null)]
    public void Find_ByLengthOfTheTerm_IsDueThatManyDaysBeforeOrNever(
        int? startHour,
        int endHour,
        int months,
        int? expected
    )
    {
        var type = new TicketType("pass", ValidFor: months > 0 ? new(months) : null) { IsPass = true };
        var rules = EntryRules.CreateDefault("UTC") with { Types = [type] };
        var ticket = new CertificateInfo(Guid.NewGuid(), "pool", [], [], null, null, 1, Revoked: false, "") with
        {
            Type = type.Id,
            Metadata = [new("email", "ada@example.org")],
            ValidityStart = startHour is { } hour ? s_now.AddHours(hour) : null,
            ValidityEnd = s_now.AddHours(endHour),
        };

        var reminder = PassReminderRules.Find(ticket, rules, s_now);

        Assert.Equal(expected, reminder?.LastDay.DayNumber - reminder?.DueDay.DayNumber);
    }
}
