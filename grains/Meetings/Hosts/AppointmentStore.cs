namespace Actors.Meetings;

/// <summary>The hosts and guests of the meetings in <see cref="MeetingList"/>. Their grains write them.</summary>
public sealed class AppointmentStore(Tables tables, TimeProvider time)
{
    public const int MaxResults = 1_000;

    /// <summary>Omits hosts who have left, as <see cref="HostAccounts"/> does, without waiting for a grain.</summary>
    internal const string CurrentHostsSql = $"{ExistingHostsSql} AND {HasAccessSql}";

    /// <summary>Omits hosts whose account has been erased.</summary>
    private const string ExistingHostsSql = $"""
        meeting_host host LEFT JOIN staff_account account ON account.id = host.host_key
        WHERE (account.id IS NOT NULL OR host.host_key NOT LIKE '{StaffAccount.IdPrefix}%')
        """;

    private const string HasAccessSql = $"""
        ((account.deactivated_at IS NULL OR account.deactivated_at < host.created)
          AND (account.id IS NULL OR account.roles LIKE '%"role":"{MeetingHost.StaffRole}"%'
            OR account.roles LIKE '%"role":"{StaffAccount.AdminRole}"%'))
        """;

    private const string FailedMailsSql = """
        SELECT 1 FROM meeting_invitation invitation
        WHERE invitation.meeting = meeting.id AND invitation.has_failed AND invitation.is_listed
        """;

    private const string HostColumns = $"link integer, {HostValueColumns}";
    private const string HostValueColumns = "host_key text, name text, created bigint, stands_in_for text";

    /// <summary>Adds the people to listed meetings, and keeps their order.</summary>
    public async Task<IReadOnlyList<Appointment>> DescribeAsync(
        IReadOnlyList<ListedMeeting> meetings,
        CancellationToken cancellationToken
    )
    {
        if (meetings.Count == 0)
        {
            return [];
        }

        var parameters = new
        {
            ids = ColumnTypes.ToJson(meetings.Select(meeting => meeting.Id)),
            now = time.GetUtcNow(),
        };
        var details = await tables.ListAsync<DetailsRow>(
            $"""
            SELECT number, ends, guest_names, guest_links, declined_guests, waited_from, waited_until,
              EXISTS ({FailedMailsSql} AND NOT invitation.is_host) AS has_failed_guest_mail,
              EXISTS ({FailedMailsSql} AND invitation.is_host) AS has_failed_host_mail
            FROM meeting WHERE id IN {tables.JsonValuesSql("@ids")}
            """,
            parameters,
            cancellationToken
        );

        // Once a meeting is over, its grain alone decides who its hosts were.
        var hostRows = await tables.ListAsync<HostRow>(
            $"""
            SELECT host.meeting, host.link, host.host_key, coalesce(account.name, host.name) AS name, host.created,
                   host.stands_in_for
            FROM {ExistingHostsSql} AND host.meeting IN {tables.JsonValuesSql("@ids")}
              AND ({HasAccessSql}
                OR EXISTS (
                  SELECT 1 FROM meeting m WHERE m.id = host.meeting AND (m.closed IS NOT NULL OR m.ends <= @now)))
            ORDER BY host.link
            """,
            parameters,
            cancellationToken
        );
        var hosts = hostRows.ToLookup(row => Guid.Parse(row.Meeting), row => row.ToHost());
        var appointments =
            from meeting in meetings
            where meeting.Occurrence is null
            join row in details on meeting.Number equals row.Number
            select new Appointment(meeting, row.Ends, [.. hosts[meeting.Id]], row.GuestNames ?? "", row.GuestLinks)
            {
                GuestWait = row is { WaitedFrom: { } first, WaitedUntil: { } last } ? new(first, last) : null,
                DeclinedGuests = row.DeclinedGuests,
                HasFailedGuestMail = row.HasFailedGuestMail,
                HasFailedHostMail = row.HasFailedHostMail,
            };
        var described = appointments.Concat(await DescribeEarlierAsync(meetings, cancellationToken));
        return [.. meetings.Join(described, meeting => meeting, row => row.Meeting, (_, row) => row)];
    }

    /// <summary>Returns the earliest <see cref="MaxResults"/> open meetings that overlap a period.</summary>
    /// <param name="hostKeys">The hosts whose meetings to return, or null for the meetings without a host.</param>
    public async Task<IReadOnlyList<Appointment>> ListOpenAsync(
        IEnumerable<string>? hostKeys,
        TimeWindow period,
        CancellationToken cancellationToken
    )
    {
        const string HostsSql = $"SELECT 1 FROM {CurrentHostsSql} AND host.meeting = meeting.id";
        var hostFilter = hostKeys is null
            ? $"NOT EXISTS ({HostsSql})"
            : $"EXISTS ({HostsSql} AND host.link <> {MeetingRecord.NoLink} "
                + $"AND host.host_key IN {tables.JsonValuesSql("@keys")})";
        var meetings = await tables.ListAsync(
            $"""
            SELECT {MeetingList.Columns} FROM meeting
            WHERE closed IS NULL AND ends > @From AND starts < @Until AND {hostFilter}
            ORDER BY ends, number LIMIT {MaxResults}
            """,
            new
            {
                period.From,
                period.Until,
                keys = ColumnTypes.ToJson(hostKeys),
            },
            (MeetingList.MeetingRow row) => row.ToMeeting(),
            cancellationToken
        );
        return await DescribeAsync([.. meetings.OrderBy(meeting => meeting.Start)], cancellationToken);
    }

    /// <summary>Returns the people who have a personal host link to an open meeting that is not over.</summary>
    public ValueTask<ImmutableArray<HostChoice>> ListHostsAsync(
        DateTimeOffset now,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<HostChoice>(
            $"""
            SELECT host.host_key AS key, min(coalesce(account.name, host.name)) AS name
            FROM {CurrentHostsSql} AND host.link <> {MeetingRecord.NoLink}
              AND host.meeting IN (SELECT id FROM meeting WHERE closed IS NULL AND ends > @now)
            GROUP BY host.host_key ORDER BY 2 LIMIT {MaxResults}
            """,
            new { now },
            cancellationToken
        );

    /// <summary>Replaces the people and the outcome of a meeting that is already in the list.</summary>
    internal SqlStatement Save(Guid id, AppointmentDetails details)
    {
        const string DetailColumns = "guest_names, guest_links, declined_guests, outcome, waited_from, waited_until";
        const string DetailValues = "@guestNames, @guestLinks, @declinedGuests, @outcome, @waitedFrom, @waitedUntil";
        var rows = details.Hosts.Select(host => new
        {
            host.Link,
            HostKey = host.Key,
            Name = ColumnText.Truncate(host.Name),
            Created = ColumnTypes.ToTicks(host.Created),
            host.StandsInFor,
        });
        var columns = Tables.GetColumnNames(HostColumns);
        var items = tables.JsonRowsSql("@rows", HostColumns);
        return new(
            $"""
            UPDATE meeting SET ({DetailColumns}) = ({DetailValues})
            WHERE id = @id AND ({DetailColumns}) IS DISTINCT FROM ({DetailValues});
            DELETE FROM meeting_host WHERE meeting = @id AND link NOT IN (SELECT item.link FROM {items});
            INSERT INTO meeting_host (meeting, {columns}) SELECT @id, {columns} FROM {items} WHERE true
            ON CONFLICT (meeting, link) {Tables.UpdateIfChangedSql("meeting_host", HostValueColumns)}
            """,
            new
            {
                id = $"{id:D}",
                guestNames = ColumnText.Truncate(details.GuestNames),
                guestLinks = details.GuestLinks,
                declinedGuests = details.DeclinedGuests,
                outcome = (int?)details.Outcome,
                waitedFrom = ColumnTypes.ToTicks(details.GuestWait?.From),
                waitedUntil = ColumnTypes.ToTicks(details.GuestWait?.Until),
                rows = ColumnTypes.ToJson(rows),
            }
        );
    }

    /// <summary>Returns a page of the meetings whose people have not been written, newest first.</summary>
    /// <param name="before">The cursor. Only meetings with a lower number are returned.</param>
    internal ValueTask<ImmutableArray<ListedMeeting>> ListMissingAsync(
        long before,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            $"""
            SELECT {MeetingList.Columns} FROM meeting WHERE guest_names IS NULL AND number < @before
            ORDER BY number DESC LIMIT {MaxResults}
            """,
            new { before },
            (MeetingList.MeetingRow row) => row.ToMeeting(),
            cancellationToken
        );

    private async Task<IEnumerable<Appointment>> DescribeEarlierAsync(
        IReadOnlyList<ListedMeeting> meetings,
        CancellationToken cancellationToken
    )
    {
        var earlier = meetings.Where(meeting => meeting.Occurrence is not null).ToList();
        if (earlier.Count == 0)
        {
            return [];
        }

        var rows = await tables.ListAsync<EarlierRow>(
            $"""
            SELECT meeting, number, ends, guest_names, host_names, waited_from, waited_until FROM meeting_occurrence
            WHERE meeting IN {tables.JsonValuesSql("@ids")} AND outcome IS NOT NULL
            """,
            new { ids = ColumnTypes.ToJson(earlier.Select(meeting => meeting.Id).Distinct()) },
            cancellationToken
        );
        return from meeting in earlier
            join row in rows
                on (meeting.Id, meeting.Occurrence.GetValueOrDefault()) equals (Guid.Parse(row.Meeting), row.Number)
            select new Appointment(meeting, row.Ends, Hosts: [], row.GuestNames, GuestLinks: 0)
            {
                FormerHostNames = row.HostNames,
                GuestWait = row is { WaitedFrom: { } first, WaitedUntil: { } last } ? new(first, last) : null,
            };
    }

    private sealed record EarlierRow(
        string Meeting,
        int Number,
        DateTimeOffset Ends,
        string GuestNames,
        string HostNames,
        DateTimeOffset? WaitedFrom,
        DateTimeOffset? WaitedUntil
    );

    private sealed record DetailsRow(
        long Number,
        DateTimeOffset? Ends,
        string? GuestNames,
        int GuestLinks,
        DateTimeOffset? WaitedFrom,
        DateTimeOffset? WaitedUntil,
        int DeclinedGuests,
        bool HasFailedGuestMail,
        bool HasFailedHostMail
    );

    private sealed record HostRow(
        string Meeting,
        int Link,
        string HostKey,
        string Name,
        DateTimeOffset Created,
        string? StandsInFor
    )
    {
        public MeetingHost ToHost() => new(Link, HostKey, Name, Created, StandsInFor);
    }
}

/// <summary>What a meeting's grain adds to its row in the list. <see cref="Appointment"/> describes the values.</summary>
internal sealed record AppointmentDetails(
    IReadOnlyList<MeetingHost> Hosts,
    string GuestNames,
    int GuestLinks,
    int DeclinedGuests,
    MeetingOutcome? Outcome,
    TimeWindow? GuestWait
);
