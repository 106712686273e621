namespace Actors.Mail;

/// <summary>A row of the mail outbox.</summary>
/// <param name="NextAttemptAt">When the next attempt is due.</param>
/// <param name="Payload">A <see cref="MailPayload"/> as UTF-8 JSON. Empty once the email is sent or has failed.</param>
/// <param name="Tries">The number of attempts to send the email so far.</param>
public sealed record QueuedMail(
    string Id,
    byte[] Payload,
    int Tries,
    DateTimeOffset NextAttemptAt,
    MailState State,
    string? LastError
);
