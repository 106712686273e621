using System.Data.Common;
using Dapper;

namespace Actors.Meetings;

/// <summary>The list of all meetings, which their grains keep up to date.</summary>
internal sealed class MeetingList(Tables tables, OrleansDatabase states, SettingStore settings)
{
    private const string Columns = "number, id, slug, name, created, starts, closed";
    private const string Written =
        "id text, slug text, name text, search_key text, created bigint, starts bigint, closed bigint";
    private const string Backfilled = "meetings-listed";

    private static readonly JsonStateSerializer s_states = new();

    public async Task PutAsync(
        IEnumerable<(Guid Id, StoredMeeting Meeting)> meetings,
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    )
    {
        var rows = meetings.Select(row => new
        {
            row.Id,
            row.Meeting.Content.Slug,
            row.Meeting.Content.Name,
            SearchKey = $"{NameKey.Of(row.Meeting.Content.Name)} {NameKey.Of(row.Meeting.Content.IdempotentId)}",
            Created = ColumnTypes.Number(row.Meeting.Created),
            Starts = ColumnTypes.Number(
                MeetingPlan.Of(row.Meeting.Content.Metadata, zone).Start ?? row.Meeting.Content.NotBefore
            ),
            Closed = ColumnTypes.Number(row.Meeting.Closed),
        });
        await tables.WriteAsync(
            $"""
            INSERT INTO meeting ({Tables.NamesOf(Written)}) SELECT * FROM {tables.Rows("@rows", Written)} WHERE true
            ON CONFLICT (id) DO UPDATE SET closed = excluded.closed WHERE meeting.closed IS NULL AND excluded.closed IS NOT NULL
            """,
            new { rows = ColumnTypes.Json(rows) },
            cancellationToken
        );
    }

    public async Task RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM meeting WHERE id = @id", new { id = $"{id}" }, cancellationToken);

    public ValueTask<ListedMeeting?> FindAsync(long number, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {Columns} FROM meeting WHERE number = @number",
            new { number },
            Read,
            cancellationToken
        );

    /// <summary>The newest first; with <paramref name="from"/>, the open ones that start from then on, the next first.</summary>
    /// <param name="only">Which meetings, or null for all.</param>
    public Task<ListPage<ListedMeeting>> ListAsync(
        ListQuery query,
        IEnumerable<Guid>? only,
        DateTimeOffset? from,
        CancellationToken cancellationToken
    )
    {
        var list = new ListSql(Columns, "meeting", from is null ? "created DESC, number DESC" : "starts, number")
        {
            Where =
                (only is null ? "true" : $"id IN {tables.Each("@only")}")
                + (from is null ? "" : " AND starts >= @from AND closed IS NULL"),
            SearchKey = "search_key",
            Sorts =
            {
                ["name"] = "search_key",
                ["start"] = "starts",
                ["created"] = "created",
            },
        };
        return tables.PageAsync(
            list,
            query,
            new { only = ColumnTypes.Json(only), from = from ?? default },
            Read,
            cancellationToken
        );
    }

    /// <summary>The last mail of each link, as long as the mail queue remembers it.</summary>
    public async Task<IReadOnlyList<InvitationMail>> ListMailsAsync(Guid meeting, CancellationToken cancellationToken)
    {
        // ids are meeting-{guid}-{link}-{created}-{sequence}>{recipient}: of one link, the longest and highest is the last
        var mails = await tables.ListAsync(
            "SELECT id, state, last_error FROM mail WHERE id > @first AND id < @last ORDER BY length(id) DESC, id DESC LIMIT 10000",
            new { first = $"meeting-{meeting:N}-", last = $"meeting-{meeting:N}." },
            row => new InvitationMail(
                row.GetString(0).Split('-')[2],
                row.GetString(0).Split('>')[1],
                (MailState)row.GetInt32(1),
                row.TextOrNull(2)
            ),
            cancellationToken
        );
        return [.. mails.DistinctBy(mail => mail.Link)];
    }

    /// <summary>Adds the meetings of versions that had no list, once. They are in the state of grains, which may be another database.</summary>
    public async Task BackfillAsync(TimeZoneInfo zone, CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(Backfilled, cancellationToken) is not null)
        {
            return;
        }

        await using var connection = await states.Source.OpenConnectionAsync(cancellationToken);
        var rows = connection.QueryUnbufferedAsync<(string Key, string State)>(
            $"SELECT key, payload FROM grain_state WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = 'meeting'"
        );
        await foreach (var chunk in rows.Chunk(500).WithCancellation(cancellationToken))
        {
            await PutAsync(chunk.SelectMany(row => Parse(row.Key, row.State)), zone, cancellationToken);
        }

        await settings.GetOrCreateAsync(Backfilled, () => [1], cancellationToken);
    }

    private static (Guid, StoredMeeting)[] Parse(string key, string state)
    {
        try
        {
            return s_states.Deserialize<MeetingState>(BinaryData.FromString(state)).Meeting is { } meeting
                ? [(Guid.Parse(key.Split(':')[1]), meeting)]
                : [];
        }
        catch (JsonException)
        {
            // its grain cannot read it either
            return [];
        }
    }

    private static ListedMeeting Read(DbDataReader row) =>
        new(
            row.GetInt64(0),
            Guid.Parse(row.GetString(1)),
            row.GetString(2),
            row.GetString(3),
            row.Time(4),
            row.TimeOrNull(5),
            row.TimeOrNull(6)
        );
}

/// <summary>A meeting in the list.</summary>
/// <param name="Number">Names it in the console's addresses; unlike its guid, it lets nobody in.</param>
/// <param name="Participants">How many are in it now.</param>
internal sealed record ListedMeeting(
    long Number,
    Guid Guid,
    string Slug,
    string Name,
    DateTimeOffset Created,
    DateTimeOffset? Start,
    DateTimeOffset? Closed,
    int Participants = 0
);

/// <summary>What became of the last mail for a personal link.</summary>
/// <param name="Link">The number with which the link's key begins.</param>
internal sealed record InvitationMail(string Link, string Email, MailState State, string? Error);
