namespace Actors.Meetings;

/// <summary>What became of a meeting that is over. The first value that fits applies.</summary>
/// <remarks>
/// Absence is claimed only if Actors was reachable throughout, and a guest's absence only if the
/// guest had a personal link.
/// </remarks>
[GenerateSerializer, Alias("actors.meetings.outcome")]
public enum MeetingOutcome
{
    /// <summary>BigBlueButton listed a host and a guest together.</summary>
    Held = 0,

    /// <summary>
    /// A join failed or was never listed, or someone gave up waiting during an outage of BigBlueButton.
    /// </summary>
    CouldNotConnect = 1,

    /// <summary>Staff or a program called the meeting off, or every guest declined and stayed away.</summary>
    Cancelled = 2,

    /// <summary>A host and a guest both came, but were never in the conference together.</summary>
    MissedEachOther = 3,

    /// <summary>A guest waited or joined, and no host did.</summary>
    HostDidNotCome = 4,

    /// <summary>A host waited or joined, and no guest did.</summary>
    GuestDidNotCome = 5,

    /// <summary>Neither a host nor a guest waited or joined.</summary>
    NoOneCame = 6,

    /// <summary>Actors did not observe enough to say, or a participant has been erased.</summary>
    Unknown = 7,
}
