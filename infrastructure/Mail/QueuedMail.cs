namespace Actors.Mail;

/// <summary>A row of the mail outbox.</summary>
/// <param name="NextAttemptAt">When the next attempt is due.</param>
public sealed record QueuedMail(
    string Id,
    byte[] Payload,
    int Tries,
    DateTimeOffset NextAttemptAt,
    MailState State,
    string? LastError
);
