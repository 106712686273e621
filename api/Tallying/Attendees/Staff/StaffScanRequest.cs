namespace Actors.Api.Tallying.Attendees;

/// <summary>The optional body of a request to check one attendee in or out.</summary>
/// <param name="Zone">The ID of the zone. The default is <c>main</c>.</param>
/// <param name="EventId">A random UUID that makes the request idempotent. Use a new one after a refusal.</param>
/// <param name="Override">For a check-in, the refusals to waive, such as <c>wrong-type</c>. They are recorded.</param>
/// <param name="AskIfRepeated">
/// Whether to answer 409 <c>entry_repeated</c>, and record nothing, instead of using a card's second entry in a minute.
/// </param>
public sealed record StaffScanRequest(
    string? Zone = null,
    Guid? EventId = null,
    string[]? Override = null,
    bool? AskIfRepeated = null
);
