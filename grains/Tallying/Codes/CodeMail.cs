namespace Actors.Tallying;

/// <summary>The status of the latest QR code email to an attendee.</summary>
/// <param name="Uuid">The UUID of the attendee's certificate.</param>
/// <param name="Error">Why the email failed or, while it is queued, why the last attempt failed.</param>
public sealed record CodeMail(Guid Uuid, string Name, string Email, MailState State, string? Error);
