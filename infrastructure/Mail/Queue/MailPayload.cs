namespace Actors.Mail;

/// <summary>An email and one of its recipients, as stored in JSON in a row of the mail queue.</summary>
/// <param name="QueuedAt">When the email was queued.</param>
internal sealed record MailPayload(OutgoingMail Mail, string Recipient, DateTimeOffset QueuedAt);
