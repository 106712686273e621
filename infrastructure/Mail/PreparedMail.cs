namespace Actors.Mail;

/// <summary>The row of the mail queue for one recipient of an email, before it is stored.</summary>
public sealed record PreparedMail(string Id, byte[] Payload)
{
    /// <summary>The email's mailing, or an empty string if a person is waiting for it.</summary>
    public string Mailing { get; init; } = "";

    public DateTimeOffset? ExpiresAt { get; init; }
}
