namespace Actors.Meetings;

/// <summary>What the API needs to serve and remove the sample meeting.</summary>
public static class SampleMeeting
{
    public const string JoinPath = "/sample/join";

    /// <summary>Erases the meeting, or the rows that an interrupted creation or erasure has left.</summary>
    public static async Task EraseAsync(IMeetingGrain grain)
    {
        var meeting = await grain.GetAsync();
        var recordId = meeting is null
            ? Guid.Empty
            : MeetingRecord.GetId(meeting.Id, MeetingRecord.NoLink, meeting.Created);
        await grain.EraseAsync(recordId);
    }
}
