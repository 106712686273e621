namespace Actors.Meetings.Tests.Rules;

public sealed class EmailRuleTests
{
    private static readonly TimeZoneInfo s_paris = TimeZones.Find("Europe/Paris");
    private static readonly DateTimeOffset s_start = new(2027, 6, 15, 10, 0, 0, TimeSpan.FromHours(2));

    [Theory]
    [InlineData(35, 24, true)] // Invited at 23:00, two days before.
    [InlineData(25, 24, false)] // Invited on the morning of the day before.
    [InlineData(72, 0.1, true)] // Actors was down until shortly before the start.
    [InlineData(72, 0, false)] // Actors was down until the start.
    public void FindReminderTime_ByHoursBeforeTheStart_IsTheDayBeforeOrNever(double invited, double now, bool isSent)
    {
        var metadata = $$"""{"start":"{{s_start:O}}"}""";
        var content = new MeetingDefinition("visio", "1", "RDV", [], [], [], null, null, metadata, null, null)
        {
            EmailsReminder = true,
        };
        var invitedAt = s_start.AddHours(-invited);
        var meeting = MeetingRules.Create(new(content, ""), invitedAt);
        var command = new AddLink(Grains.MeetingWorld.CreateLinkContent(email: "a@example.org"), Invites: true, "");
        var link = LinkRules.Create(new(), command, account: null, invitedAt);

        var due = EmailRules.FindReminderTime(meeting, link, s_paris, s_start.AddHours(-now));

        Assert.Equal(isSent ? s_start.AddDays(-1) : null, due);
    }
}
