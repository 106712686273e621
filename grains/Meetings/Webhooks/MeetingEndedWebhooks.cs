using Actors.Webhooks;

namespace Actors.Meetings;

/// <summary>
/// Queues a <c>meeting.ended</c> webhook event when a conference ends. Running conferences are recorded in a table,
/// because grains track them only in memory and would forget them after a restart.
/// </summary>
internal sealed class MeetingEndedWebhooks(Tables tables)
{
    private const string SelectSql = "SELECT meeting, server, data FROM webhook_conference";

    public ValueTask<ImmutableArray<StartedConference>> ListStartedConferencesAsync(
        CancellationToken cancellationToken
    ) => tables.ListAsync(SelectSql, parameters: null, (ConferenceRow row) => row.ToConference(), cancellationToken);

    /// <summary>
    /// Records the status that a BigBlueButton server reports for a meeting. Writes only when the conference starts,
    /// moves to another BigBlueButton server, or ends.
    /// </summary>
    public async Task RecordStatusAsync(
        Guid meeting,
        string server,
        MeetingDefinition content,
        MeetingPresence presence
    )
    {
        if (SampleIds.IsSample(server))
        {
            return;
        }

        var known = await tables.FindAsync(
            $"{SelectSql} WHERE meeting = @meeting",
            new { meeting },
            (ConferenceRow row) => row.ToConference(),
            CancellationToken.None
        );
        if (presence.Running && known?.Server != server)
        {
            var data = ColumnTypes.ToJson(
                new MeetingEndedPayload(content.Slug, content.IdempotentId, content.Name, presence.At)
            );
            await tables.WriteAsync(
                """
                INSERT INTO webhook_conference (meeting, server, data) VALUES (@meeting, @server, @data)
                ON CONFLICT (meeting) DO UPDATE SET server = excluded.server
                """,
                new
                {
                    meeting,
                    server,
                    data,
                },
                CancellationToken.None
            );
        }
        else if (known is not null)
        {
            await QueueEventIfEndedAsync(known, presence);
        }
    }

    /// <summary>If the conference has ended, queues its <c>meeting.ended</c> event and deletes its row.</summary>
    /// <param name="presence">The conference's status, or null if the BigBlueButton server has not responded.</param>
    public async Task QueueEventIfEndedAsync(StartedConference conference, MeetingPresence? presence)
    {
        var (meeting, _, data) = conference;
        if (presence is { Running: false } && presence.At >= data.StartedAt)
        {
            WebhookEvent[] events =
            [
                MeetingEventTypes.Ended.Create($"{meeting} {data.StartedAt.UtcTicks}", presence.At, data),
            ];
            await tables.WriteAndSignalAsync(
                [WebhookOutbox.SignalName],
                [
                    WebhookOutbox.Queue(tables, events),
                    new("DELETE FROM webhook_conference WHERE meeting = @meeting", new { meeting }),
                ],
                CancellationToken.None
            );
        }
    }

    /// <summary>Forgets a deleted meeting's conference, so that no event is sent when it ends.</summary>
    public async Task RemoveAsync(Guid meeting, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM webhook_conference WHERE meeting = @meeting",
            new { meeting },
            cancellationToken
        );

    private sealed record ConferenceRow(Guid Meeting, string Server, string Data)
    {
        public StartedConference ToConference() =>
            new(Meeting, Server, ColumnTypes.FromJson<MeetingEndedPayload>(Data));
    }
}

/// <summary>A conference that has started and has no <c>meeting.ended</c> event yet.</summary>
internal sealed record StartedConference(Guid Meeting, string Server, MeetingEndedPayload Data);
