namespace Actors.Mail;

/// <summary>A row of the mail outbox.</summary>
/// <param name="NextAttemptAt">When the next attempt is due.</param>
/// <param name="Payload">A <see cref="MailPayload"/> as UTF-8 JSON. Empty once the email is sent or has failed.</param>
/// <param name="Tries">The number of attempts to send the email so far.</param>
/// <param name="Mailing">See <see cref="PreparedMail.Mailing"/>.</param>
/// <param name="Faults">How often the mail server refused the email without clearly blaming it.</param>
public sealed record QueuedMail(
    string Id,
    byte[] Payload,
    int Tries,
    DateTimeOffset NextAttemptAt,
    MailState State,
    string? LastError,
    string Mailing,
    int Faults
)
{
    /// <summary>Returns the email, or null if it has been sent, has failed or is damaged.</summary>
    public OutgoingMail? ReadMail()
    {
        try
        {
            return JsonSerializer.Deserialize<MailPayload>(Payload)?.Mail;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
