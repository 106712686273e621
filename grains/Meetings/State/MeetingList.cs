namespace Actors.Meetings;

/// <summary>The searchable table of all meetings. Each meeting's grain keeps its own row up to date.</summary>
public sealed class MeetingList(Tables tables)
{
    internal const string Columns = $"{OwnColumns}, 0 AS occurrence";

    private const string OwnColumns =
        "number, id, slug, name, created, starts, closed, cancelled, outcome, idempotent_id, duration";

    /// <summary>The meetings, and a further row for each date that was over when its meeting was moved.</summary>
    private const string WithEarlierDatesSql = $"""
        (SELECT {Columns}, search_key FROM meeting
        UNION ALL
        SELECT m.number, m.id, m.slug, earlier.name, m.created, earlier.starts, NULL, FALSE, earlier.outcome,
          m.idempotent_id, m.duration, earlier.number, earlier.search_key
        FROM meeting_occurrence earlier JOIN meeting m ON m.id = earlier.meeting
        WHERE earlier.outcome IS NOT NULL) AS meeting
        """;

    private string UuidSql => tables.IsPostgres ? "CAST(meeting.id AS uuid)" : "unhex(meeting.id, '-')";

    internal static string GetSearchKey(string name, string idempotentId) =>
        $"{NameKey.From(name)} {NameKey.From(idempotentId)}";

    /// <summary>Inserts a meeting. In an existing row, only the name, the times and the closing are updated.</summary>
    /// <remarks>
    /// The times have their own statement, because SQLite rewrites the index entry of every column that is set. An
    /// insert that conflicts would still use up a number.
    /// </remarks>
    internal static SqlStatement Save(Guid id, StoredMeeting meeting, TimeZoneInfo zone)
    {
        var content = meeting.Content;
        var plan = MeetingPlan.Parse(content.Metadata, zone);
        var row = new
        {
            id = $"{id:D}",
            content.Slug,
            content.Name,
            searchKey = GetSearchKey(content.Name, content.IdempotentId),
            meeting.Created,
            starts = ColumnTypes.ToTicks(plan.Start ?? content.NotBefore),
            ends = ColumnTypes.ToTicks(meeting.GetEndTime(zone)),
            duration = plan.GetWholeMinutes(),
            idempotentId = content.IdempotentId.Replace("\0", "", StringComparison.Ordinal),
            closed = ColumnTypes.ToTicks(meeting.Closed),
            meeting.IsCancelled,
        };
        return new(
            """
            INSERT INTO meeting
              (id, slug, name, search_key, created, starts, ends, closed, cancelled, idempotent_id, duration, guest_names)
            SELECT @id, @Slug, @Name, @searchKey, @Created, @starts, @ends, @closed, @IsCancelled, @idempotentId,
              @duration, ''
            WHERE NOT EXISTS (SELECT 1 FROM meeting WHERE id = @id) ON CONFLICT (id) DO NOTHING;
            UPDATE meeting SET starts = @starts, ends = @ends
            WHERE id = @id AND (starts, ends) IS DISTINCT FROM (@starts, @ends);
            UPDATE meeting SET closed = coalesce(closed, @closed), cancelled = (cancelled OR @IsCancelled),
              name = @Name, search_key = @searchKey, duration = @duration
            WHERE id = @id AND (closed, name, search_key, duration)
              IS DISTINCT FROM (coalesce(closed, @closed), @Name, @searchKey, @duration)
            """,
            row
        );
    }

    internal async Task RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync([Remove(id)], cancellationToken);

    internal static SqlStatement Remove(Guid id) =>
        new(
            """
            DELETE FROM meeting_host WHERE meeting = @id;
            DELETE FROM meeting_invitation WHERE meeting = @id;
            DELETE FROM meeting WHERE id = @id
            """,
            new { id = $"{id}" }
        );

    /// <summary>Returns a page of the meetings that may have expired. Only their grains know their last use.</summary>
    /// <param name="cutoff">Meetings that were closed or that started up to this time are included.</param>
    /// <param name="createdCutoff">Meetings created up to this time are included, whenever they start.</param>
    /// <param name="after">The cursor. Only meetings with a greater number are returned.</param>
    internal ValueTask<ImmutableArray<ListedMeeting>> ListOldAsync(
        DateTimeOffset cutoff,
        DateTimeOffset createdCutoff,
        long after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {Columns} FROM meeting
            WHERE number > @after AND created <= @cutoff
              AND (coalesce(closed, starts, created) <= @cutoff OR created <= @createdCutoff)
            ORDER BY number LIMIT 1000
            """,
            new
            {
                cutoff,
                createdCutoff,
                after,
            },
            (MeetingRow row) => row.ToMeeting(),
            cancellationToken
        );

    /// <summary>Returns the GUIDs of all meetings of a server or pool.</summary>
    public ValueTask<ImmutableArray<Guid>> ListIdsAsync(string slug, CancellationToken cancellationToken) =>
        tables.ListAsync(
            $"SELECT {Columns} FROM meeting WHERE slug = @slug",
            new { slug },
            (MeetingRow row) => Guid.Parse(row.Id),
            cancellationToken
        );

    /// <summary>Returns whether any meeting belongs to another server or pool.</summary>
    public async Task<bool> HasOtherSlugAsync(string slug, CancellationToken cancellationToken) =>
        await tables.FindAsync<string>(
            "SELECT slug FROM meeting WHERE slug <> @slug LIMIT 1",
            new { slug },
            cancellationToken
        )
            is not null;

    /// <summary>Returns the GUIDs of the open meetings in which one of these staff members may have a link.</summary>
    internal ValueTask<ImmutableArray<Guid>> ListOpenIdsAsync(
        IReadOnlyList<StaffAccount> staff,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {Columns} FROM meeting WHERE closed IS NULL AND {UuidSql} IN (
              SELECT person.meeting FROM meeting_record person
              WHERE person.email IN {tables.JsonValuesSql("@emails")}
                OR person.link_id IN {tables.JsonValuesSql("@ownIds")})
            """,
            new
            {
                emails = ColumnTypes.ToJson(staff.Select(account => account.Email.ToLowerInvariant())),
                ownIds = ColumnTypes.ToJson(staff.Select(account => LinkDefinition.GetOwnHostId(account.Name))),
            },
            (MeetingRow row) => Guid.Parse(row.Id),
            cancellationToken
        );

    public ValueTask<ListedMeeting?> FindAsync(long number, CancellationToken cancellationToken) =>
        tables.FindAsync(
            $"SELECT {Columns} FROM meeting WHERE number = @number",
            new { number },
            (MeetingRow row) => row.ToMeeting(),
            cancellationToken
        );

    /// <summary>Returns the GUID of the meeting with a <see cref="MeetingPublicId"/>, or null.</summary>
    public async Task<Guid?> FindIdAsync(Guid publicId, CancellationToken cancellationToken)
    {
        var row = await tables.FindAsync<RecordRow>(
            $"SELECT meeting FROM meeting_record WHERE id = @publicId AND link = {MeetingRecord.NoLink}",
            new { publicId },
            cancellationToken
        );
        return row?.Meeting;
    }

    /// <summary>Returns a page of meetings, newest first by default.</summary>
    /// <param name="only">The GUIDs of the meetings to include, or null to include all meetings.</param>
    /// <param name="from">If set, lists only open meetings that start at or after this time, earliest first.</param>
    public Task<ListPage<ListedMeeting>> ListAsync(
        ListQuery query,
        IEnumerable<Guid>? only,
        DateTimeOffset? from,
        CancellationToken cancellationToken
    ) => ListAsync(query, only, from, hostKeys: null, OutcomeFilter.None, cancellationToken);

    /// <summary>Returns a page of the meetings of some hosts, or of all meetings for null.</summary>
    /// <param name="outcomes">A list that only this narrows also has the dates from which meetings were moved.</param>
    public Task<ListPage<ListedMeeting>> ListAsync(
        ListQuery query,
        IEnumerable<Guid>? only,
        DateTimeOffset? from,
        IEnumerable<string>? hostKeys,
        OutcomeFilter outcomes,
        CancellationToken cancellationToken
    )
    {
        var hasHostSql = $"""
            EXISTS (SELECT 1 FROM {AppointmentStore.CurrentHostsSql}
                    AND host.meeting = meeting.id AND host.host_key IN {tables.JsonValuesSql("@hostKeys")})
            """;
        var order = from is null ? "created DESC, number DESC" : "starts, number";
        var hasEarlierDates = outcomes != OutcomeFilter.None && only is null && from is null && hostKeys is null;
        var list = new ListSql(
            hasEarlierDates ? $"{OwnColumns}, occurrence" : Columns,
            hasEarlierDates ? WithEarlierDatesSql : "meeting",
            hasEarlierDates ? $"{order}, starts DESC, occurrence" : order
        )
        {
            Where =
                (only is null ? "true" : $"id IN {tables.JsonValuesSql("@only")}")
                + (hostKeys is null ? "" : $" AND {hasHostSql}")
                + (from is null ? "" : " AND starts >= @from AND closed IS NULL")
                + (outcomes.IsOver ? " AND outcome IS NOT NULL" : "")
                + (outcomes.Outcome is null ? "" : " AND outcome = @outcome")
                + (outcomes.From is null ? "" : " AND coalesce(starts, created) >= @periodStart")
                + (outcomes.Until is null ? "" : " AND coalesce(starts, created) < @periodEnd"),
            NameSearchSql = "search_key",
            RelatedNameSearchSql = hasWord =>
                HasParticipantSql(hasWord, isFiltered: only is not null || from is not null),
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
            new
            {
                only = ColumnTypes.ToJson(only),
                from = from ?? default,
                hostKeys = ColumnTypes.ToJson(hostKeys),
                outcome = (int)outcomes.Outcome.GetValueOrDefault(),
                periodStart = outcomes.From ?? default,
                periodEnd = outcomes.Until ?? default,
            },
            (MeetingRow row) => row.ToMeeting(),
            cancellationToken
        );
    }

    /// <remarks>
    /// To search all meetings, one pass over the participants is faster than a lookup per meeting. PostgreSQL makes
    /// that choice itself, but SQLite does not.
    /// </remarks>
    private string HasParticipantSql(Func<string, string> hasWord, bool isFiltered)
    {
        var matches = $"""
            SELECT person.meeting FROM meeting_record person
            WHERE person.link <> {MeetingRecord.NoLink} AND {hasWord("replace(person.search_key, ' ', '')")}
            """;
        return isFiltered || tables.IsPostgres
            ? $"EXISTS ({matches} AND person.meeting = {UuidSql})"
            : $"{UuidSql} IN ({matches})";
    }

    private sealed record RecordRow(Guid Meeting);

    internal sealed record MeetingRow(
        long Number,
        string Id,
        string Slug,
        string Name,
        DateTimeOffset Created,
        DateTimeOffset? Starts,
        DateTimeOffset? Closed,
        bool Cancelled,
        int? Outcome,
        string IdempotentId,
        int? Duration,
        int Occurrence
    )
    {
        public ListedMeeting ToMeeting() =>
            new(
                Number,
                Guid.Parse(Id),
                Slug,
                Name,
                Created,
                Starts,
                Closed,
                Cancelled,
                Outcome: (MeetingOutcome?)Outcome,
                Occurrence: Occurrence == 0 ? null : Occurrence,
                IdempotentId: IdempotentId,
                Duration: Duration
            );
    }
}
