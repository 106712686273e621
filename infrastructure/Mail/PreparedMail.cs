namespace Actors.Mail;

/// <summary>The row of the mail queue for one recipient of an email, before it is stored.</summary>
public sealed record PreparedMail(string Id, byte[] Payload)
{
    /// <summary>
    /// Queues the row within another store's write, which must publish <see cref="MailQueue.SignalName"/>. Append the
    /// condition under which the email is still wanted. It ignores tombstones, so the ID must be new.
    /// </summary>
    public static readonly string InsertWhereSql =
        "INSERT INTO mail (id, state, tries, next_attempt_at, payload, mailing) "
        + $"SELECT @Id, {(int)MailState.Queued}, 0, @now, @Payload, @Mailing WHERE";

    /// <summary>The email's mailing, or an empty string if a person is waiting for it.</summary>
    public string Mailing { get; init; } = "";

    public DateTimeOffset? ExpiresAt { get; init; }
}
