using System.Text.Json.Serialization;

namespace Actors.Tallying.Outbox;

/// <summary>The filters and the search of the attendee list. Without any, a message goes to all attendees.</summary>
/// <param name="Status">
/// Revoked tickets need <c>inside</c>. Blocked ones need that or <c>blocked</c>. With <c>waiting</c>, the message goes
/// to the waiting list instead, which only the ticket type and the session can filter.
/// </param>
/// <param name="Day">A date in the form <c>2026-06-12</c>.</param>
/// <param name="Search">Search words. They can name a person, so a stored message has <c>…</c> instead.</param>
/// <param name="Finding">The ID of a readiness finding.</param>
/// <param name="Pass"><c>expiring</c> or <c>expired</c>.</param>
public sealed record MessageAudience(
    string? Status = null,
    string? Zone = null,
    string? Day = null,
    string? Type = null,
    string? Search = null,
    string? Finding = null,
    Guid? SessionId = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Pass = null
)
{
    public const string WaitingStatus = "waiting";
}
