using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>Moves a meeting's webhook events to the outbox.</summary>
internal sealed class MeetingWebhooks(Tables tables)
{
    /// <summary>Queues webhook events about a meeting, unless that is a sample (ADR 97).</summary>
    public async Task QueueAsync(StoredMeeting meeting, params WebhookEvent[] events)
    {
        if (!meeting.IsSample)
        {
            await WriteAsync(events);
        }
    }

    /// <summary>Queues the events that are stored with their changes, and returns the state without them.</summary>
    public async Task<MeetingState> FlushAsync(MeetingState state)
    {
        if (state.PendingEvents is not { } pending)
        {
            return state;
        }

        await WriteAsync([.. pending.SelectMany(change => change.ToEvents())]);
        return state with { PendingEvents = null };
    }

    private async Task WriteAsync(WebhookEvent[] events) =>
        await tables.WriteAndSignalAsync(
            [WebhookOutbox.SignalName],
            [WebhookOutbox.Queue(tables, events)],
            CancellationToken.None
        );
}
