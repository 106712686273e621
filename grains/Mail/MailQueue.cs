using System.Data.Common;
using System.Threading.Channels;

namespace Actors.Mail;

/// <summary>The queue: a row per recipient, so that each has its own tries and its own end.</summary>
internal sealed class MailQueue(MailStore store, MailSignal signal, TimeProvider time)
{
    /// <summary>Queues a mail; durable when it returns. An id that was queued before is not queued again, so that a command can be repeated.</summary>
    /// <exception cref="ArgumentException">An address that no mail server would take.</exception>
    public async ValueTask EnqueueAsync(OutgoingMail mail, CancellationToken cancellationToken)
    {
        if (mail.Id.Length == 0)
        {
            throw new ArgumentException("A mail needs an id.", nameof(mail));
        }

        var now = time.GetUtcNow();
        var normal = mail with
        {
            To = [.. mail.To.Select(MailAddresses.Normalize)],
            Cc = [.. mail.Cc.Select(MailAddresses.Normalize)],
            From = mail.From is null ? null : MailAddresses.Normalize(mail.From),
            ReplyTo = mail.ReplyTo is null ? null : MailAddresses.Normalize(mail.ReplyTo),
        };
        var recipients = normal
            .To.Concat(normal.Cc)
            .Select(party => party.Address)
            .Distinct(StringComparer.OrdinalIgnoreCase)
            .ToArray();
        if (recipients.Length == 0)
        {
            throw new ArgumentException("A mail needs a recipient.", nameof(mail));
        }

        foreach (var recipient in recipients)
        {
            var payload = JsonSerializer.SerializeToUtf8Bytes(new MailJob(normal, recipient, now));
            await store.EnqueueAsync($"{mail.Id}>{recipient.ToLowerInvariant()}", payload, now, cancellationToken);
        }

        signal.Raise();
    }
}

/// <summary>What a row of the queue holds.</summary>
/// <param name="QueuedAt">When it was queued: its date, and the beginning of its tries.</param>
internal sealed record MailJob(OutgoingMail Mail, string Recipient, DateTimeOffset QueuedAt);

/// <summary>The durable queue of outgoing mail. The id makes enqueueing idempotent, and goes into the Message-ID.</summary>
internal class MailStore(Tables tables)
{
    private const string Columns = "id, payload, tries, next_attempt_at, state, last_error";

    /// <summary>Queues a mail; false when the id is known already, whatever became of it.</summary>
    public virtual async ValueTask<bool> EnqueueAsync(
        string id,
        byte[] payload,
        DateTimeOffset dueAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "INSERT INTO mail (id, state, tries, next_attempt_at, payload) VALUES (@id, 1, 0, @dueAt, @payload) ON CONFLICT (id) DO NOTHING",
            new
            {
                id,
                payload,
                dueAt,
            },
            cancellationToken
        ) == 1;

    /// <summary>Takes mails that are due, the earliest first: each counts one try more and is due again at <paramref name="until"/> unless marked before.</summary>
    /// <remarks>Of several processes that find the same mails due, each claims others: whoever comes second finds them due no more.</remarks>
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
            $"UPDATE mail SET tries = tries + 1, next_attempt_at = @until WHERE id IN {tables.Each("@ids")} AND {Due} RETURNING {Columns}",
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

    /// <summary>A late answer of another try changes nothing any more.</summary>
    public async ValueTask MarkSentAsync(string id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE mail SET state = 2, last_error = NULL WHERE id = @id AND state <> 2",
            new { id },
            cancellationToken
        );

    /// <summary>Records a failed try, to be repeated at <paramref name="retryAt"/>, or given up when that is null.</summary>
    public async ValueTask MarkFailedAsync(
        string id,
        string reason,
        DateTimeOffset? retryAt,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "UPDATE mail SET state = @state, last_error = @reason, next_attempt_at = coalesce(CAST(@retryAt AS bigint), next_attempt_at) WHERE id = @id AND state <> 2",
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

    /// <summary>When the next mail is due, or null when none is queued.</summary>
    public ValueTask<DateTimeOffset?> NextDueAsync(CancellationToken cancellationToken) =>
        tables.FindAsync(
            "SELECT min(next_attempt_at) FROM mail WHERE state = 1",
            parameters: null,
            row => row.TimeOrNull(0),
            cancellationToken
        );

    /// <summary>Forgets mails that were sent or given up and were last due before a time; how many.</summary>
    public ValueTask<int> DeleteDoneAsync(DateTimeOffset before, int limit, CancellationToken cancellationToken) =>
        tables.WriteAsync(
            "DELETE FROM mail WHERE id IN (SELECT id FROM mail WHERE state <> 1 AND next_attempt_at < @before LIMIT @limit)",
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

/// <summary>Wakes the sender when a mail was queued in this process.</summary>
internal sealed class MailSignal
{
    private readonly Channel<bool> _raised = Channel.CreateBounded<bool>(
        new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite }
    );

    public void Raise() => _raised.Writer.TryWrite(true);

    /// <summary>Waits until it is raised or the time is over.</summary>
    public async Task WaitAsync(TimeSpan atMost, TimeProvider time, CancellationToken cancellationToken)
    {
        using var limit = new CancellationTokenSource(atMost, time);
        using var both = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, cancellationToken);
        try
        {
            await _raised.Reader.ReadAsync(both.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // the time is over
        }
    }
}

/// <summary>A mail to send.</summary>
/// <param name="Id">Names it for ever: the same id is the same mail.</param>
internal sealed record OutgoingMail(string Id, ImmutableArray<MailParty> To, string Subject, string Text)
{
    public ImmutableArray<MailParty> Cc { get; init; } = [];

    /// <summary>Who sends it; the setting Mail:From when null.</summary>
    public MailParty? From { get; init; }

    /// <summary>Where answers go, when not to the sender.</summary>
    public MailParty? ReplyTo { get; init; }

    /// <summary>The same mail as HTML, for those who show it.</summary>
    public string? Html { get; init; }

    public MailCalendar? Calendar { get; init; }

    public ImmutableArray<MailAttachment> Attachments { get; init; } = [];
}

/// <summary>Somebody with a mail address.</summary>
/// <param name="Address">The address alone, <c>a@example.org</c>; its part before the @ is ASCII.</param>
internal sealed record MailParty(string Address, string? Name = null);

/// <summary>A file in a mail.</summary>
/// <param name="ContentType">Its type, such as <c>application/pdf</c>.</param>
internal sealed record MailAttachment(string FileName, string ContentType, ReadOnlyMemory<byte> Content);

/// <summary>An appointment in a mail: shown by calendars, and attached for those who read mail without one (RFC 6047).</summary>
/// <param name="Method">Its method in capital letters, as in its text: <c>PUBLISH</c> or <c>CANCEL</c> (RFC 5546).</param>
/// <param name="Text">The appointment as iCalendar (RFC 5545).</param>
internal sealed record MailCalendar(string Method, string Text);

/// <summary>A mail in the queue.</summary>
/// <param name="NextAttemptAt">When it is due (again).</param>
internal sealed record QueuedMail(
    string Id,
    byte[] Payload,
    int Tries,
    DateTimeOffset NextAttemptAt,
    MailState State,
    string? LastError
);

/// <summary>What became of a mail. Numbers are stored: never renumber.</summary>
public enum MailState
{
    Queued = 1,
    Sent = 2,
    Failed = 3,
}

/// <summary>The mail queue, its sender, and the templates of mails.</summary>
internal static class MailServiceCollectionExtensions
{
    /// <summary>Needs storage and <see cref="MailOptions"/>.</summary>
    /// <param name="sends">Whether this process sends what is queued; in a cluster the silos do.</param>
    public static IServiceCollection AddMail(this IServiceCollection services, bool sends = true)
    {
        services.AddSingleton<MailSignal>().AddSingleton<MailQueue>().AddSingleton<MailTemplates>();
        return sends ? services.AddHostedService<MailSender>() : services;
    }
}
