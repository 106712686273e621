namespace Actors.Api.Tallying.Mail;

/// <summary>The request to email the tickets of some attendees again.</summary>
/// <param name="CertificateIds">The attendees' certificates, at most 1,000.</param>
public sealed record ResendTickets(
    [property: Required, MaxLength(AttendeeSelection.MaxAttendees)] Guid[] CertificateIds
);
