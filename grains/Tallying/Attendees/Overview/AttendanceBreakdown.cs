namespace Actors.Tallying.Attendees;

/// <summary>Counts a campaign's attendance by zone, day and ticket type.</summary>
/// <remarks>
/// The database groups the attendees by ticket type and validity. There are usually few such groups, and this class
/// applies the rules to each of them. With sessions, it counts each day as that day's list does instead.
/// </remarks>
internal sealed class AttendanceBreakdown(Tables tables, string campaign, AttendeeFilter filter)
{
    private const int MaxDays = 31;

    /// <summary>Ticket types need not be declared, so the rules do not limit the number of counts.</summary>
    private const int MaxCounts = 10_000;

    private const string GroupColumns = "ticket_type, valid_from, valid_until, revoked, blocked";

    private string TypeCondition => filter.Type is null ? "" : "AND ticket_type = @type";

    /// <summary>Returns the counts that are not zero, ordered by zone, day and ticket type.</summary>
    public async Task<IReadOnlyList<AttendanceCount>> ReadAsync(CancellationToken cancellationToken)
    {
        var days = await ListDaysAsync(cancellationToken);
        if (days.Count == 0)
        {
            return [];
        }

        if (filter.Rules.Event.HasSessions || filter.SessionId is not null)
        {
            return await CountSessionDaysAsync(days, cancellationToken);
        }

        // Tickets that are valid on none of the days count only by their entries.
        var attendees = await tables.ListAsync<Group>(
            $"""
            SELECT {GroupColumns}, count(*) AS count, min(first_entry) AS first_entry FROM tally_attendee
            WHERE campaign = @campaign {TypeCondition} AND valid_until > @since AND valid_from < @until
            GROUP BY {GroupColumns}
            """,
            new
            {
                campaign,
                type = filter.Type,
                since = filter.Zones.Min(zone => ZoneDays.GetPeriod(filter.Rules, zone, days[0]).From),
                until = filter.Zones.Max(zone => ZoneDays.GetPeriod(filter.Rules, zone, days[^1]).Until),
            },
            cancellationToken
        );
        var attendeesByType = attendees.ToLookup(group => group.TicketType, StringComparer.Ordinal);
        var counts = new List<AttendanceCount>();
        foreach (var zone in filter.Zones)
        {
            foreach (var day in days.TakeWhile(_ => counts.Count < MaxCounts))
            {
                counts.AddRange(await CountAsync(zone, day, attendeesByType, cancellationToken));
            }
        }

        return [.. counts.Take(MaxCounts)];
    }

    private async Task<List<AttendanceCount>> CountAsync(
        Zone zone,
        DateOnly day,
        ILookup<string?, Group> attendeesByType,
        CancellationToken cancellationToken
    )
    {
        var period = ZoneDays.GetPeriod(filter.Rules, zone, day);
        var elapsed = (filter with { Day = day }).GetElapsedPeriod(zone);
        var came = await tables.ListAsync<Group>(
            $"""
            SELECT {GroupColumns}, count(DISTINCT certificate) AS count, min(time) AS first_entry FROM tally_entry
            WHERE campaign = @campaign AND zone = @zone AND time >= @From AND time < @Until {TypeCondition}
            GROUP BY {GroupColumns}
            """,
            new
            {
                campaign,
                zone = zone.Id,
                period.From,
                period.Until,
                type = filter.Type,
            },
            cancellationToken
        );
        var usedUp = await ListUsedUpAsync(
            zone,
            period,
            attendeesByType.SelectMany(groups => groups),
            cancellationToken
        );
        var notAwaited = came.Concat(usedUp).ToLookup(group => group.TicketType, StringComparer.Ordinal);
        var cameByType = came.ToLookup(group => group.TicketType, StringComparer.Ordinal);
        var counts = new List<AttendanceCount>();
        var types = attendeesByType.Concat(cameByType).Select(groups => groups.Key).Distinct(StringComparer.Ordinal);
        foreach (var type in types.Order(StringComparer.Ordinal))
        {
            var arrived = cameByType[type].Sum(group => group.Count);
            var expected = arrived + CountAbsent(type, period);
            if (expected > 0)
            {
                counts.Add(new AttendanceCount(zone.Id, day, type, expected, arrived, CountAbsent(type, elapsed)));
            }
        }

        return counts;

        long CountAbsent(string? type, TimeWindow during)
        {
            var windows = Entitlements.GetWindows(filter.Rules, zone, type, during).ToList();

            // The queries do not share a snapshot, so an attendee who was just added can make this negative.
            var absent = CountEntitled(attendeesByType[type], windows) - CountEntitled(notAwaited[type], windows);
            return Math.Max(0, absent);
        }
    }

    private async Task<List<AttendanceCount>> CountSessionDaysAsync(
        List<DateOnly> days,
        CancellationToken cancellationToken
    )
    {
        if (filter.SessionId is { } sessionId)
        {
            days = await KeepDaysOfSessionAsync(days, sessionId, cancellationToken);
        }

        var sessions = await ListSessionsIfDenseAsync(days, cancellationToken);
        var counts = new List<AttendanceCount>();
        foreach (var zone in filter.Zones)
        {
            foreach (var day in days.TakeWhile(_ => counts.Count < MaxCounts))
            {
                var narrowed = new AttendeeFilter(
                    filter.Rules,
                    filter.Now,
                    ZoneId: zone.Id,
                    Day: day,
                    Type: filter.Type
                )
                {
                    SessionId = filter.SessionId,
                };
                var selection = await SessionSelection.ReadAsync(
                    tables,
                    campaign,
                    narrowed,
                    cancellationToken,
                    sessions
                );
                var sql = new AttendeeFilterSql(tables, campaign, narrowed, selection);
                var rows = await tables.ListAsync(
                    sql.SelectCounts(byType: true),
                    sql.Parameters,
                    (TypeRow row) =>
                        new AttendanceCount(zone.Id, day, row.TicketType, row.Expected, row.Came, row.NoShows),
                    cancellationToken
                );
                counts.AddRange(rows.OrderBy(count => count.Type, StringComparer.Ordinal));
            }
        }

        return [.. counts.Take(MaxCounts)];
    }

    /// <summary>Leaves out the days that are near neither a session nor an entry of one of its tickets.</summary>
    private async Task<List<DateOnly>> KeepDaysOfSessionAsync(
        List<DateOnly> days,
        Guid sessionId,
        CancellationToken cancellationToken
    )
    {
        var store = new EventSessionStore(tables);
        if (await store.FindAsync(campaign, sessionId, cancellationToken) is not { } session)
        {
            return days;
        }

        // A ticket can have entered on another day, for example before its session was moved.
        var entries = await tables.ListAsync<EntrySpan>(
            """
            SELECT min(time) AS earliest, max(time) AS latest FROM tally_entry WHERE certificate IN (
              SELECT certificate FROM tally_attendee WHERE campaign = @campaign AND session_id = @sessionId)
            """,
            new { campaign, sessionId },
            cancellationToken
        );
        var from = new[] { session.Start, entries[0].Earliest }.Min();
        var until = new[] { session.End, entries[0].Latest }.Max();
        return days.FindAll(day => GetSurroundings(day, day) is var near && near.From <= until && from <= near.Until);
    }

    /// <summary>Neighbouring days need mostly the same sessions, so those are read once. Returns null for other days.</summary>
    private async Task<IReadOnlyList<EventSession>?> ListSessionsIfDenseAsync(
        List<DateOnly> days,
        CancellationToken cancellationToken
    )
    {
        if (days.Count < 2 || days[^1].DayNumber - days[0].DayNumber > 2 * days.Count)
        {
            return null;
        }

        var around = GetSurroundings(days[0], days[^1]);
        return await new EventSessionStore(tables).ListAsync(
            campaign,
            around,
            EventSession.MaxPerCampaign,
            cancellationToken
        );
    }

    private TimeWindow GetSurroundings(DateOnly first, DateOnly last)
    {
        var zone = filter.Rules.Zones[0];
        return SessionSelection.GetSurroundings(
            new(ZoneDays.GetPeriod(filter.Rules, zone, first).From, ZoneDays.GetPeriod(filter.Rules, zone, last).Until)
        );
    }

    /// <summary>Returns the attendees who had a ticket for a period but no entries left, and did not come.</summary>
    private async Task<ImmutableArray<Group>> ListUsedUpAsync(
        Zone zone,
        TimeWindow period,
        IEnumerable<Group> attendees,
        CancellationToken cancellationToken
    )
    {
        var since = attendees
            .Where(group => period.From < group.ValidUntil && group.ValidFrom < period.Until)
            .Min(group => group.FirstEntry);
        if (since is null || since >= period.From || !AllowanceSql.IsLimited(filter.Rules, zone))
        {
            return [];
        }

        var parameters = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["campaign"] = campaign,
            ["zone"] = zone.Id,
            ["type"] = filter.Type ?? "",
            ["since"] = ColumnTypes.ToTicks(since.Value),
            ["from"] = ColumnTypes.ToTicks(period.From),
            ["until"] = ColumnTypes.ToTicks(period.Until),
        };
        var allowance = AllowanceSql.Create(filter.Rules, zone, parameters);
        return await tables.ListAsync<Group>(
            $"""
            SELECT {GroupColumns}, count(*) AS count, min(first_entry) AS first_entry FROM (
              SELECT certificate, {GroupColumns}, count(*) AS entries, min(time) AS first_entry FROM tally_entry
              WHERE campaign = @campaign AND zone = @zone AND time >= @since AND time < @until {TypeCondition}
                AND valid_until > @from AND valid_from < @until
              GROUP BY {GroupColumns}, certificate HAVING max(time) < @from) AS a
            WHERE entries >= {allowance} GROUP BY {GroupColumns}
            """,
            parameters,
            cancellationToken
        );
    }

    private static long CountEntitled(IEnumerable<Group> groups, List<TimeWindow> windows) =>
        groups
            .Where(group => !group.Revoked && !group.Blocked)
            .Where(group => windows.Exists(window => window.From < group.ValidUntil && group.ValidFrom < window.Until))
            .Sum(group => group.Count);

    /// <summary>
    /// Returns the filter's day. If it has none, returns the event's dates and the days with entries, limited to those
    /// nearest to today.
    /// </summary>
    private async Task<List<DateOnly>> ListDaysAsync(CancellationToken cancellationToken)
    {
        if (filter.Day is { } only)
        {
            return [only];
        }

        var days = ZoneDays.GetDates(filter.Rules.Event).ToHashSet();
        foreach (var zone in filter.Zones)
        {
            var before = DateTimeOffset.MaxValue;
            for (var found = 0; found < MaxDays; found++)
            {
                if (await FindLastEntryAsync(zone, before, cancellationToken) is not { } entry)
                {
                    break;
                }

                var day = ZoneDays.GetDay(filter.Rules, zone, entry);
                days.Add(day);
                before = ZoneDays.GetPeriod(filter.Rules, zone, day).From;
            }
        }

        var today = ZoneDays.GetDay(filter.Rules, filter.Rules.GetZone(Zone.MainId), filter.Now);
        return [.. days.OrderBy(day => Math.Abs(day.DayNumber - today.DayNumber)).Take(MaxDays).Order()];
    }

    private ValueTask<DateTimeOffset?> FindLastEntryAsync(
        Zone zone,
        DateTimeOffset before,
        CancellationToken cancellationToken
    ) =>
        tables.FindAsync<DateTimeOffset?>(
            """
            SELECT time FROM tally_entry
            WHERE campaign = @campaign AND zone = @zone AND time < @before ORDER BY time DESC LIMIT 1
            """,
            new
            {
                campaign,
                zone = zone.Id,
                before,
            },
            cancellationToken
        );

    private sealed record EntrySpan(DateTimeOffset? Earliest, DateTimeOffset? Latest);

    private sealed record TypeRow(string? TicketType, long Expected, long Came, long NoShows);

    private sealed record Group(
        string? TicketType,
        DateTimeOffset ValidFrom,
        DateTimeOffset ValidUntil,
        bool Revoked,
        bool Blocked,
        long Count,
        DateTimeOffset? FirstEntry
    );
}
