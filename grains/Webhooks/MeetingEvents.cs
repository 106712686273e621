using System.Data.Common;
using Actors.Meetings;

namespace Actors.Webhooks;

/// <summary>Queues the ends of conferences. It stores which ones run, since grains know that in memory only.</summary>
internal sealed class MeetingEvents(Tables tables)
{
    private const string Select = "SELECT meeting, server, data FROM webhook_conference";

    public ValueTask<ImmutableArray<StartedConference>> ListAsync(CancellationToken cancellationToken) =>
        tables.ListAsync(Select, parameters: null, Read, cancellationToken);

    /// <summary>Takes what a server says of a meeting; writes only when its conference begins, moves or ends.</summary>
    public async Task NoteAsync(Guid meeting, string server, MeetingContent content, MeetingPresence presence)
    {
        var known = await tables.FindAsync(
            $"{Select} WHERE meeting = @meeting",
            new { meeting },
            Read,
            CancellationToken.None
        );
        if (presence.Running && known?.Server != server)
        {
            var data = ColumnTypes.Json(
                new ConferenceData(content.Slug, content.IdempotentId, content.Name, presence.At)
            );
            await tables.WriteAsync(
                "INSERT INTO webhook_conference VALUES (@meeting, @server, @data) ON CONFLICT (meeting) DO UPDATE SET server = excluded.server",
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
            await EndIfOverAsync(known, presence);
        }
    }

    /// <param name="presence">Null while its server has not answered.</param>
    public async Task EndIfOverAsync(StartedConference conference, MeetingPresence? presence)
    {
        var (meeting, _, data) = conference;
        if (presence is { Running: false } && presence.At >= data.StartedAt)
        {
            WebhookEvent[] events =
            [
                WebhookEvent.Of(WebhookEvent.MeetingEnded, $"{meeting} {data.StartedAt.UtcTicks}", presence.At, data),
            ];
            await tables.WriteAsync(
                $"{WebhookQueue.Insert(tables, events)} DELETE FROM webhook_conference WHERE meeting = @meeting",
                new { meeting, events = ColumnTypes.Json(events) },
                CancellationToken.None
            );
        }
    }

    private static StartedConference Read(DbDataReader row) =>
        new(row.Uuid(0), row.GetString(1), row.Json<ConferenceData>(2));
}

/// <summary>A conference whose end has no event yet.</summary>
internal sealed record StartedConference(Guid Meeting, string Server, ConferenceData Data);

/// <summary>What that event says. The meeting's guid is left out: it yields a join link.</summary>
internal sealed record ConferenceData(string Slug, string IdempotentId, string Name, DateTimeOffset StartedAt);

/// <summary>Finds the conferences that ended while no process watched them.</summary>
internal sealed class ConferenceWatch(
    IGrainFactory grains,
    MeetingEvents events,
    TimeProvider time,
    ILogger<ConferenceWatch> log
) : PeriodicService(TimeSpan.FromSeconds(30), time, log)
{
    protected override async Task RunOnceAsync(CancellationToken cancellationToken)
    {
        await FanOut.EachAsync(
            await events.ListAsync(cancellationToken),
            async conference =>
            {
                var server = grains.GetBbbServerGrain(conference.Server);
                var presence = await server.LookAsync(conference.Meeting).WaitAsync(cancellationToken);
                await events.EndIfOverAsync(conference, presence);
            },
            cancellationToken
        );
    }
}
