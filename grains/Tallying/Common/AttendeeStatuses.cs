namespace Actors.Tallying.Common;

/// <summary>The statuses of an attendee, as they appear in the API.</summary>
public static class AttendeeStatuses
{
    /// <summary>The attendee has not checked in.</summary>
    public const string Expected = "expected";

    /// <summary>The attendee has not checked in, and is not expected, because the ticket is blocked.</summary>
    public const string Blocked = "blocked";

    /// <summary>It precedes every other status, because a roll call must list all who are inside.</summary>
    public const string Inside = "inside";

    /// <summary>The stay is over. <see cref="PresenceStates"/> tells whether an exit was seen.</summary>
    public const string Left = "left";

    /// <summary>As a filter, it also matches the revoked tickets of attendees who are still inside.</summary>
    public const string Revoked = "revoked";

    /// <summary>A filter only. It matches the attendees who have checked in at least once.</summary>
    public const string Came = "came";

    /// <summary>A filter only. It matches the attendees who could already have entered, but have not.</summary>
    public const string NoShow = "no-show";

    /// <summary>A filter only. It matches every status.</summary>
    public const string All = "all";
}
