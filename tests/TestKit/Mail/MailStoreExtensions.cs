using Actors.Mail;

namespace Actors.TestKit;

/// <summary>Short ways to fill and inspect the mail outbox.</summary>
public static class MailStoreExtensions
{
    public static ValueTask<bool> EnqueueAsync(
        this MailStore store,
        string id,
        byte[] payload,
        DateTimeOffset dueAt,
        CancellationToken cancellationToken
    ) => store.EnqueueAsync(new PreparedMail(id, payload), dueAt, cancellationToken);

    public static ValueTask<ImmutableArray<QueuedMail>> ClaimDueAsync(
        this MailStore store,
        DateTimeOffset now,
        DateTimeOffset until,
        int limit,
        CancellationToken cancellationToken
    ) => store.ClaimDueAsync(now, until, limit, lastMailing: "", cancellationToken);

    /// <summary>Returns a row as its <see cref="IMailReviewer"/> gets it.</summary>
    public static WaitingMail ToWaiting(this QueuedMail row)
    {
        var stored = JsonSerializer.Deserialize<MailPayload>(row.Payload)!;
        return new(row.Id, stored.Mail, stored.QueuedAt);
    }

    public static async ValueTask<bool> IsQueuedAsync(
        this MailStore store,
        string id,
        CancellationToken cancellationToken
    ) => await store.ReadAsync(id, cancellationToken) is { State: MailState.Queued };
}
