namespace Actors.Tallying.Common;

/// <summary>
/// What is known about an attendee after an entry, as it appears in the API. An assumed exit never has the value of an
/// observed one.
/// </summary>
public static class PresenceStates
{
    /// <summary>The stay is not over. Only this state takes up capacity.</summary>
    public const string Present = "present";

    /// <summary>The stay ended less than a day ago without an exit, so the attendee may still be there.</summary>
    public const string NotCheckedOut = "not-checked-out";

    /// <summary>The stay ended without an exit a day ago or more, or staff have cleared it.</summary>
    public const string NoExitRecorded = "no-exit-recorded";

    /// <summary>An exit was scanned, or recorded by staff.</summary>
    public const string CheckedOut = "checked-out";

    /// <summary>Returns the status to show. The status <c>left</c> alone does not tell whether an exit was seen.</summary>
    /// <param name="status">One of <see cref="AttendeeStatuses"/>.</param>
    public static string Refine(string status, string? presence) =>
        presence is NotCheckedOut || (presence is NoExitRecorded && status == AttendeeStatuses.Left)
            ? presence
            : status;
}
