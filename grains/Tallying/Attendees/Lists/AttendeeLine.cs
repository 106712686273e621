using System.Text.Json.Serialization;

namespace Actors.Tallying.Attendees;

/// <summary>
/// An item in the list of a campaign's attendees. If the list is filtered by zone or day, the status, the first entry
/// and the gate refer to that zone and day.
/// </summary>
/// <param name="Id">The UUID of the attendee's certificate.</param>
/// <param name="Status">
/// <c>expected</c> or <c>blocked</c> (both never checked in), <c>inside</c>, <c>left</c> or <c>revoked</c>.
/// </param>
/// <param name="FirstEntry">The time of the first check-in, or null if the attendee has not checked in.</param>
/// <param name="Gate">The gate of the first check-in, or null.</param>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Blocked">Whether staff have blocked the certificate.</param>
/// <param name="WalkInReaderName">For a walk-in, the name of the reader that added it. Otherwise null.</param>
/// <param name="Erased">Whether the attendee's personal data has been erased.</param>
/// <param name="Revoked">Whether the certificate is revoked. Its attendee can still be inside.</param>
/// <param name="SessionId">
/// The session that the ticket is for, or null. In the list of a day or a session that the ticket has moved on from, it
/// is the session of that visit.
/// </param>
/// <param name="Presence">
/// <c>present</c>, <c>not-checked-out</c> (the stay ended less than 24 hours ago without an exit),
/// <c>no-exit-recorded</c> (it ended earlier, or staff cleared it) or <c>checked-out</c>. Null before the first entry.
/// </param>
public sealed record AttendeeLine(
    Guid Id,
    string Name,
    string? Email,
    string? Reference,
    string Status,
    DateTimeOffset? FirstEntry,
    string? Gate,
    string? Type,
    bool Blocked,
    string? WalkInReaderName,
    bool Erased,
    bool Revoked,
    Guid? SessionId = null,
    string? Presence = null
)
{
    /// <summary>
    /// Only in a zone's roll: <c>present</c>, <c>not-checked-out</c>, <c>missing</c> or, in a head count, <c>away</c>.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RollState { get; init; }

    /// <summary>Only for a pass that has an end: the last day on which it admits, in the event's time zone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateOnly? LastDay { get; init; }

    /// <summary>Only for a pass with a fixed number of entries: its balance in the main zone.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? EntriesLeft { get; init; }

    /// <inheritdoc cref="PresenceStates.Refine"/>
    public string GetShownStatus() => PresenceStates.Refine(Status, Presence);
}
