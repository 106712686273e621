namespace Actors.Meetings;

/// <summary>The result of an operation on a personal link.</summary>
[GenerateSerializer, Alias("actors.meetings.link-status")]
public enum LinkStatus
{
    /// <summary>The operation succeeded.</summary>
    Done = 0,

    /// <summary>The meeting does not exist.</summary>
    UnknownMeeting = 1,

    /// <summary>The meeting has no link with this ID.</summary>
    UnknownLink = 2,

    /// <summary>The ID is already used by a link with different content.</summary>
    NotUnique = 3,

    /// <summary>The meeting already has <c>Bbb:MaxLinks</c> active links.</summary>
    Full = 4,

    /// <summary>The link has no email address to send an invitation to.</summary>
    NotInvitable = 5,

    /// <summary>The meeting is permanently closed.</summary>
    Closed = 6,

    /// <summary>The new host has no active staff account.</summary>
    UnknownHost = 7,
}
