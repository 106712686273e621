namespace Actors.Meetings.Tests.Rules;

public sealed class MeetingMoveTests
{
    private static readonly DateTimeOffset s_start = new(2026, 11, 23, 10, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset s_nextDay = s_start.AddDays(1);

    [Theory]
    [InlineData("Passport", false)]
    [InlineData("Lease", true)]
    public void Move_WithWhatToBring_ChangesTheInvitationIfTheListDiffers(string item, bool expected)
    {
        const string Metadata = """{"start":"2026-11-23T10:00:00Z","prepare":["Passport"]}""";

        var move = Move(Metadata, new(s_start, ItemsToPrepare: [item]));

        Assert.Equal(expected, move.ChangesInvitation);
    }

    [Fact]
    public void Move_ToTheSameInstantInAnotherForm_ChangesNothing()
    {
        var move = Move("""{"start":"2026-11-23T11:00:00+01:00","duration":"30"}""", new(s_start.AddTicks(5), 30));

        Assert.False(move.ChangesAnything);
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData(45, RescheduleStatus.InThePast)]
    public void FindObstacle_PastMeetingWithItsOwnStart_AllowsOnlyOtherTexts(int? minutes, RescheduleStatus? expected)
    {
        var command = new RescheduleMeeting(s_start.AddMilliseconds(523), minutes, Name: "Housing");

        var move = Move("""{"start":"2026-11-23T10:00:00.523Z"}""", command);

        Assert.Equal(expected, move.FindObstacle(s_nextDay));
    }

    [Fact]
    public void Move_WithoutAPlannedStart_ShiftsTheOpeningTimeAndKeepsADistantEnd()
    {
        var move = Move("{}", new(s_nextDay), notBefore: s_start, notAfter: DateTimeOffset.MaxValue);

        Assert.Equal("{}", move.Content.Metadata);
        Assert.Equal(s_nextDay, move.Content.NotBefore);
        Assert.Equal(DateTimeOffset.MaxValue, move.Content.NotAfter);
    }

    [Fact]
    public void Move_WithOnlyAClosingTime_KeepsTheLinksValidUntilTheEnd()
    {
        var move = Move("""{"place":"Mairie","form":7}""", new(s_nextDay, 45, Venue: ""), notAfter: s_start);

        Assert.Equal("""{"form":7,"start":"2026-11-24T10:00:00Z","duration":45}""", move.Content.Metadata);
        Assert.Equal(s_nextDay.AddMinutes(45), move.Content.NotAfter);
    }

    [Theory]
    [InlineData(30, 180)]
    [InlineData(10, 10)]
    public void Move_ToALongerDuration_ExtendsOnlyLinksThatCoveredTheMeeting(int validMinutes, int expectedMinutes)
    {
        const string Metadata = """{"start":"2026-11-23T10:00:00Z","duration":30}""";

        var move = Move(Metadata, new(s_nextDay, 180), notAfter: s_start.AddMinutes(validMinutes));

        Assert.Equal(s_nextDay.AddMinutes(expectedMinutes), move.Content.NotAfter);
    }

    private static MeetingMove Move(
        string metadata,
        RescheduleMeeting command,
        DateTimeOffset? notBefore = null,
        DateTimeOffset? notAfter = null
    )
    {
        var content = new MeetingDefinition("visio", "1", "RDV", [], [], [], null, null, metadata, notBefore, notAfter);
        return new MeetingMove(content, command, TimeZoneInfo.Utc);
    }
}
