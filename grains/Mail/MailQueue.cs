using System.Data.Common;
using System.Threading.Channels;

namespace Actors.Mail;

/// <summary>The mail outbox. It stores one row per recipient, so that each recipient is retried separately.</summary>
internal sealed class MailQueue(MailStore store, MailSignal signal, TimeProvider time)
{
    /// <summary>Queues an email durably. Idempotent: an id that was queued before is ignored.</summary>
    /// <exception cref="ArgumentException">The id or the recipients are missing, or an address is invalid.</exception>
    public async ValueTask EnqueueAsync(OutgoingMail mail, CancellationToken cancellationToken)
    {
        if (mail.Id.Length == 0)
        {
            throw new ArgumentException("The email must have an id.", nameof(mail));
        }

        var now = time.GetUtcNow();
        var normalized = mail with
        {
            To = [.. mail.To.Select(MailAddresses.Normalize)],
            Cc = [.. mail.Cc.Select(MailAddresses.Normalize)],
            From = mail.From is null ? null : MailAddresses.Normalize(mail.From),
            ReplyTo = mail.ReplyTo is null ? null : MailAddresses.Normalize(mail.ReplyTo),
        };
        var recipients = normalized
            .To.Concat(normalized.Cc)
            .Select(party => party.Address)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToArray();
        if (recipients.Length == 0)
        {
            throw new ArgumentException("The email must have at least one recipient.", nameof(mail));
        }

        foreach (var recipient in recipients)
        {
            var payload = JsonSerializer.SerializeToUtf8Bytes(new MailJob(normalized, recipient, now));
            await store.EnqueueAsync($"{mail.Id}>{recipient.ToLowerInvariant()}", payload, now, cancellationToken);
        }

        signal.Raise();
    }
}

/// <summary>The JSON payload of an outbox row.</summary>
/// <param name="QueuedAt">When the email was queued. Used for its Date header.</param>
internal sealed record MailJob(OutgoingMail Mail, string Recipient, DateTimeOffset QueuedAt);

/// <summary>Stores the rows of the mail outbox. The row id makes enqueueing idempotent.</summary>
internal class MailStore(Tables tables)
{
    private const string Columns = "id, payload, tries, next_attempt_at, state, last_error";

    /// <summary>Queues an email. Returns false if a row with this id already exists, in any state.</summary>
    public virtual async ValueTask<bool> EnqueueAsync(
        string id,
        byte[] payload,
        DateTimeOffset dueAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            INSERT INTO mail (id, state, tries, next_attempt_at, payload) VALUES (@id, 1, 0, @dueAt, @payload)
            ON CONFLICT (id) DO NOTHING
            """,
            new
            {
                id,
                payload,
                dueAt,
            },
            cancellationToken
        ) == 1;

    /// <summary>
    /// Leases a batch of due emails, earliest first, and increments their attempt counts. An email becomes due again at
    /// <paramref name="until"/> unless it is marked as sent or failed before then.
    /// </summary>
    /// <remarks>The UPDATE rechecks that each row is due, so two processes never claim the same email.</remarks>
    public async ValueTask<ImmutableArray<QueuedMail>> ClaimDueAsync(
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        CancellationToken cancellationToken
    )
    {
        const string Due = "state = 1 AND next_attempt_at <= @now";
        var ids = await tables.ListAsync(
            $"SELECT id FROM mail WHERE {Due} ORDER BY next_attempt_at, id LIMIT @limit",
            new { now, limit },
            row => row.GetString(0),
            cancellationToken
        );
        if (ids.IsEmpty)
        {
            return [];
        }

        var claimed = await tables.WriteAsync(
            $"""
            UPDATE mail SET tries = tries + 1, next_attempt_at = @until
            WHERE id IN {tables.JsonValues("@ids")} AND {Due} RETURNING {Columns}
            """,
            new
            {
                now,
                until,
                ids = JsonSerializer.Serialize(ids),
            },
            Read,
            cancellationToken
        );
        return [.. claimed.OrderBy(mail => ids.IndexOf(mail.Id))];
    }

    /// <summary>Marks an email as sent. This state is final: a late result of another attempt is ignored.</summary>
    public async ValueTask MarkSentAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE mail SET state = 2, last_error = NULL WHERE id = @id AND state <> 2",
            new { id },
            cancellationToken
        );

    /// <summary>Records a failed attempt.</summary>
    /// <param name="retryAt">When to retry, or null to fail the email permanently.</param>
    public async ValueTask MarkFailedAsync(
        string id,
        string reason,
        DateTimeOffset? retryAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            """
            UPDATE mail SET state = @state, last_error = @reason,
              next_attempt_at = coalesce(CAST(@retryAt AS bigint), next_attempt_at)
            WHERE id = @id AND state <> 2
            """,
            new
            {
                id,
                reason,
                retryAt,
                state = retryAt is null ? MailState.Failed : MailState.Queued,
            },
            cancellationToken
        );

    public ValueTask<QueuedMail?> ReadAsync(string id, CancellationToken cancellationToken) =>
        tables.FindAsync($"SELECT {Columns} FROM mail WHERE id = @id", new { id }, Read, cancellationToken);

    /// <summary>Returns when the next email is due, or null if the queue is empty.</summary>
    public ValueTask<DateTimeOffset?> GetNextDueAsync(CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT min(next_attempt_at) FROM mail WHERE state = 1",
            parameters: null,
            row => row.TimeOrNull(0),
            cancellationToken
        );

    /// <summary>Deletes a batch of sent or failed emails that were last due before a time.</summary>
    /// <returns>The number of rows deleted.</returns>
    public ValueTask<int> DeleteDoneAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            """
            DELETE FROM mail WHERE id IN (
              SELECT id FROM mail WHERE state <> 1 AND next_attempt_at < @before LIMIT @limit)
            """,
            new { before, limit },
            cancellationToken
        );

    private static QueuedMail Read(DbDataReader row) =>
        new(
            row.GetString(0),
            row.Bytes(1),
            row.GetInt32(2),
            row.Time(3),
            (MailState)row.GetInt32(4),
            row.TextOrNull(5)
        );
}

/// <summary>Wakes <see cref="MailSender"/> when an email is queued in this process.</summary>
internal sealed class MailSignal
{
    private readonly Channel<bool> _raised = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );

    public void Raise() => _raised.Writer.TryWrite(true);

    /// <summary>Waits until the signal is raised or the timeout elapses.</summary>
    public async Task WaitAsync(TimeSpan timeout, TimeProvider time, CancellationToken cancellationToken)
    {
        using var timeoutSource = new CancellationTokenSource(timeout, time);
        using var linked = CancellationTokenSource.CreateLinkedTokenSource(timeoutSource.Token, cancellationToken);
        try
        {
            await _raised.Reader.ReadAsync(linked.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The timeout elapsed.
        }
    }
}

/// <summary>An email to send.</summary>
/// <param name="Id">The idempotency key. The Message-ID header is derived from it.</param>
internal sealed record OutgoingMail(string Id, ImmutableArray<MailParty> To, string Subject, string Text)
{
    public ImmutableArray<MailParty> Cc { get; init; } = [];

    /// <summary>The sender, or null to use Mail:From.</summary>
    public MailParty? From { get; init; }

    /// <summary>The address for replies, or null if they go to the sender.</summary>
    public MailParty? ReplyTo { get; init; }

    /// <summary>The HTML alternative to the plain text, or null.</summary>
    public string? Html { get; init; }

    public MailCalendar? Calendar { get; init; }

    public ImmutableArray<MailAttachment> Attachments { get; init; } = [];
}

/// <summary>An email address with an optional display name.</summary>
/// <param name="Address">The bare address, such as <c>a@example.org</c>. The local part must be ASCII.</param>
internal sealed record MailParty(string Address, string? Name = null);

/// <summary>A file attached to an email.</summary>
/// <param name="ContentType">The media type, such as <c>application/pdf</c>.</param>
internal sealed record MailAttachment(string FileName, string ContentType, ReadOnlyMemory<byte> Content);

/// <summary>
/// A calendar event in an email (RFC 6047). It is sent both inline and as an attachment, for mail clients without
/// calendar support.
/// </summary>
/// <param name="Method"><c>PUBLISH</c> or <c>CANCEL</c> (RFC 5546). Must match the METHOD in the text.</param>
/// <param name="Text">The event in iCalendar format (RFC 5545).</param>
internal sealed record MailCalendar(string Method, string Text);

/// <summary>A row of the mail outbox.</summary>
/// <param name="NextAttemptAt">When the next attempt is due.</param>
internal sealed record QueuedMail(
    string Id,
    byte[] Payload,
    int Tries,
    DateTimeOffset NextAttemptAt,
    MailState State,
    string? LastError
);

/// <summary>The state of a queued email. The values are persisted: do not renumber.</summary>
public enum MailState
{
    Queued = 1,
    Sent = 2,
    Failed = 3,
}

/// <summary>Registers the mail services.</summary>
internal static class MailServiceCollectionExtensions
{
    /// <summary>Adds the mail queue, templates and sender. Requires storage and <see cref="MailOptions"/>.</summary>
    /// <param name="sends">Whether this process sends queued mail. In a cluster, only the silos do.</param>
    public static IServiceCollection AddMail(this IServiceCollection services, bool sends = true)
    {
        services.AddSingleton<MailSignal>().AddSingleton<MailQueue>().AddSingleton<MailTemplates>();
        return sends ? services.AddHostedService<MailSender>() : services;
    }
}
