using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>Moves a meeting's webhook events to the outbox.</summary>
internal sealed class MeetingWebhooks(Tables tables)
{
    /// <summary>Queues webhook events about a meeting, unless that is a sample.</summary>
    public async Task QueueAsync(StoredMeeting meeting, params WebhookEvent[] events)
    {
        if (!meeting.IsSample)
        {
            await tables.WriteAndSignalAsync(
                [WebhookOutbox.SignalName],
                [WebhookOutbox.Queue(tables, events)],
                CancellationToken.None
            );
        }
    }

    /// <summary>Returns the statement that queues the events that are stored with their changes.</summary>
    public SqlStatement QueuePending(MeetingState state) =>
        WebhookOutbox.Queue(tables, state.PendingEvents?.SelectMany(change => change.ToEvents()).ToArray());
}
