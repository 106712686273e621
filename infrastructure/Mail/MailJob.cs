namespace Actors.Mail;

/// <summary>The JSON payload of an outbox row.</summary>
/// <param name="QueuedAt">When the email was queued. Used for its Date header.</param>
internal sealed record MailJob(OutgoingMail Mail, string Recipient, DateTimeOffset QueuedAt);
