namespace Actors.Meetings;

/// <summary>The result of an operation on a meeting.</summary>
[GenerateSerializer, Alias("actors.meetings.status")]
public enum MeetingStatus
{
    /// <summary>The operation succeeded.</summary>
    Done = 0,

    /// <summary>The meeting does not exist, or the key in the join link is wrong.</summary>
    Unknown = 1,

    /// <summary>The idempotency key is already used by a meeting with different content.</summary>
    NotUnique = 2,

    /// <summary>BigBlueButton rejected the request. Retrying will not help.</summary>
    Refused = 3,

    /// <summary>BigBlueButton is unreachable or sent an invalid response. The request can be retried.</summary>
    Unavailable = 4,

    /// <summary>The meeting or the personal link is not open yet.</summary>
    TooEarly = 5,

    /// <summary>The meeting or the personal link has expired, or the meeting is closed.</summary>
    TooLate = 6,

    /// <summary>No BigBlueButton server is configured for the meeting's slug.</summary>
    NoServer = 7,

    /// <summary>The link works, but the visitor must confirm the join first.</summary>
    NeedsConfirmation = 8,

    /// <summary>The link is single-use and has already been used.</summary>
    Used = 9,

    /// <summary>The link has been revoked.</summary>
    Revoked = 10,

    /// <summary>The meeting has been cancelled.</summary>
    Cancelled = 11,

    /// <summary>Users must wait until an agent is in the conference.</summary>
    WaitingForAgent = 12,

    /// <summary>Users need a personal link.</summary>
    InvitationOnly = 13,

    /// <summary>The shared link for agents was replaced, because the meeting's hosts have changed.</summary>
    HostChanged = 14,
}
