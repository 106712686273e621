namespace Actors.Meetings;

/// <summary>What became of a meeting that is over. The first value that fits applies.</summary>
/// <remarks>
/// Absence is claimed only if Actors and BigBlueButton were reachable throughout, and a guest's absence only if the
/// guest had a personal link.
/// </remarks>
[GenerateSerializer, Alias("actors.meetings.outcome")]
public enum MeetingOutcome
{
    /// <summary>A host and a guest were both let in, at overlapping times where those are known.</summary>
    Held = 0,

    /// <summary>A join failed because of BigBlueButton, or it was down while someone waited.</summary>
    CouldNotConnect = 1,

    /// <summary>Staff or a program called the meeting off, or every guest declined.</summary>
    Cancelled = 2,

    /// <summary>A host and a guest both came, but were never in the conference together.</summary>
    MissedEachOther = 3,

    /// <summary>A guest waited or joined, and no host did.</summary>
    HostDidNotCome = 4,

    /// <summary>A host waited or joined, and no guest did.</summary>
    GuestDidNotCome = 5,

    /// <summary>Neither a host nor a guest waited or joined.</summary>
    NoOneCame = 6,

    /// <summary>Actors did not observe enough to say, or the observations have been deleted.</summary>
    Unknown = 7,
}
