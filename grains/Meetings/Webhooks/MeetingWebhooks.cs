using Actors.Webhooks;

namespace Actors.Meetings;

internal static class MeetingWebhooks
{
    /// <summary>Queues a webhook event about a meeting, unless that is a sample (ADR 97).</summary>
    public static async Task QueueAsync(Tables tables, StoredMeeting meeting, WebhookEvent news)
    {
        if (!meeting.IsSample)
        {
            await tables.WriteAndSignalAsync(
                [WebhookOutbox.SignalName],
                [WebhookOutbox.Queue(tables, [news])],
                CancellationToken.None
            );
        }
    }
}
