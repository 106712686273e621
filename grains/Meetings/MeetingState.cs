namespace Actors.Meetings;

/// <summary>The persistent state of a meeting grain.</summary>
[GenerateSerializer, Alias("actors.meetings.state")]
internal sealed record MeetingState
{
    [Id(0)]
    public StoredMeeting? Meeting { get; set; }

    /// <summary>The personal links, oldest first. Limited by <c>Bbb:MaxLinks</c>.</summary>
    [Id(1)]
    public List<StoredLink> Links { get; set; } = [];

    /// <summary>The number assigned to the most recently created link.</summary>
    [Id(2)]
    public int LastLink { get; set; }
}
