namespace Actors.Meetings;

/// <summary>What a push tells the holder of a link.</summary>
[GenerateSerializer, Alias("actors.meetings.push-kind")]
internal enum PushKind
{
    Moved = 0,

    /// <summary>Another detail of the invitation has changed, such as the place.</summary>
    Changed = 1,

    Cancelled = 2,
    DayBefore = 3,
    StartingSoon = 4,
}
