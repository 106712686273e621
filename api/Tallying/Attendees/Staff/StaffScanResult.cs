namespace Actors.Api.Tallying.Attendees;

/// <summary>The recorded result of a check-in or check-out by staff.</summary>
/// <param name="CertificateId">The attendee's current certificate.</param>
/// <param name="Answer">
/// <c>admitted</c>, <c>left</c>, <c>absent</c> (the attendee was neither present nor "not checked out"), or the
/// reason for a refusal.
/// </param>
/// <param name="CanOverride">Whether the answer is a refusal that the caller can waive with a new request.</param>
/// <param name="Visits">Set if the ticket has used its one entry of the week or month. Otherwise null.</param>
public sealed record StaffScanResult(
    Guid EventId,
    Guid CertificateId,
    string Zone,
    DateTimeOffset Time,
    string Answer,
    bool CanOverride,
    VisitDates? Visits = null
);

/// <summary>The day of a ticket's last visit, and the first day on which it can enter again.</summary>
public sealed record VisitDates(DateOnly Last, DateOnly Next);
