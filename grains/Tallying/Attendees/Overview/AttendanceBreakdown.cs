namespace Actors.Tallying.Attendees;

/// <summary>Counts a campaign's attendance by zone, day and ticket type.</summary>
/// <remarks>
/// The database groups the attendees by ticket type and validity. There are usually few such groups, and this class
/// applies the rules to each of them.
/// </remarks>
internal sealed class AttendanceBreakdown(Tables tables, string campaign, AttendeeFilter filter)
{
    private const int MaxDays = 31;

    /// <summary>Ticket types need not be declared, so the rules do not limit the number of counts.</summary>
    private const int MaxCounts = 10_000;

    private const string GroupColumns = "ticket_type, valid_from, valid_until, revoked, blocked";

    private string TypeCondition => filter.Type is null ? "" : "AND ticket_type = @type";

    private string SessionCondition =>
        filter.SessionId is null
            ? ""
            : """
                AND certificate IN (
                  SELECT certificate FROM tally_attendee WHERE campaign = @campaign AND session_id = @SessionId)
                """;

    /// <summary>Returns the counts that are not zero, ordered by zone, day and ticket type.</summary>
    public async Task<IReadOnlyList<AttendanceCount>> ReadAsync(CancellationToken cancellationToken)
    {
        var days = await ListDaysAsync(cancellationToken);
        if (days.Count == 0)
        {
            return [];
        }

        var attendees = await tables.ListAsync<Group>(
            $"""
            SELECT {GroupColumns}, count(*) AS count FROM tally_attendee
            WHERE campaign = @campaign {TypeCondition} {SessionCondition} GROUP BY {GroupColumns}
            """,
            new
            {
                campaign,
                type = filter.Type,
                filter.SessionId,
            },
            cancellationToken
        );
        var attendeesByType = attendees.ToLookup(group => group.TicketType, StringComparer.Ordinal);
        var unended = await ListUnendedValiditiesAsync(cancellationToken);
        var counts = new List<AttendanceCount>();
        foreach (var zone in filter.Zones)
        {
            foreach (var day in days.TakeWhile(_ => counts.Count < MaxCounts))
            {
                counts.AddRange(await CountAsync(zone, day, attendeesByType, unended, cancellationToken));
            }
        }

        return [.. counts.Take(MaxCounts)];
    }

    private async Task<List<AttendanceCount>> CountAsync(
        Zone zone,
        DateOnly day,
        ILookup<string?, Group> attendeesByType,
        HashSet<TimeWindow> unended,
        CancellationToken cancellationToken
    )
    {
        var period = ZoneDays.GetPeriod(filter.Rules, zone, day);
        var elapsed = (filter with { Day = day }).GetElapsedPeriod(zone);
        var came = await tables.ListAsync<Group>(
            $"""
            SELECT {GroupColumns}, count(DISTINCT certificate) AS count FROM tally_entry
            WHERE campaign = @campaign AND zone = @zone AND time >= @From AND time < @Until {TypeCondition}
              {SessionCondition}
            GROUP BY {GroupColumns}
            """,
            new
            {
                campaign,
                zone = zone.Id,
                period.From,
                period.Until,
                type = filter.Type,
                filter.SessionId,
            },
            cancellationToken
        );
        var usedUp = await ListUsedUpAsync(zone, period, cancellationToken);
        var notAwaited = came.Concat(usedUp).ToLookup(group => group.TicketType, StringComparer.Ordinal);
        var cameByType = came.ToLookup(group => group.TicketType, StringComparer.Ordinal);
        var counts = new List<AttendanceCount>();
        foreach (var type in attendeesByType.Select(groups => groups.Key).Order(StringComparer.Ordinal))
        {
            var arrived = cameByType[type].Sum(group => group.Count);
            var expected = arrived + CountAbsent(type, period, except: []);
            if (expected > 0)
            {
                counts.Add(
                    new AttendanceCount(zone.Id, day, type, expected, arrived, CountAbsent(type, elapsed, unended))
                );
            }
        }

        return counts;

        long CountAbsent(string? type, TimeWindow during, HashSet<TimeWindow> except)
        {
            var windows = Entitlements.GetWindows(filter.Rules, zone, type, during).ToList();

            // The queries do not share a snapshot, so an attendee who was just added can make this negative.
            var absent =
                CountEntitled(attendeesByType[type], windows, except)
                - CountEntitled(notAwaited[type], windows, except);
            return Math.Max(0, absent);
        }
    }

    /// <summary>Returns the validities of the sessions whose doors are open, which have no no-shows yet.</summary>
    private async Task<HashSet<TimeWindow>> ListUnendedValiditiesAsync(CancellationToken cancellationToken)
    {
        var soon = new TimeWindow(filter.Now, filter.Now.AddMinutes(EventSession.MaxMarginMinutes));
        var sessions = await new EventSessionStore(tables).ListAsync(campaign, soon, MaxCounts, cancellationToken);
        return [.. sessions.Select(session => session.GetValidity())];
    }

    /// <summary>Returns the attendees who did not come in a period, and had no entries left for it.</summary>
    private async Task<ImmutableArray<Group>> ListUsedUpAsync(
        Zone zone,
        TimeWindow period,
        CancellationToken cancellationToken
    )
    {
        if (!AllowanceSql.IsLimited(filter.Rules, zone))
        {
            return [];
        }

        var parameters = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["campaign"] = campaign,
            ["zone"] = zone.Id,
            ["SessionId"] = filter.SessionId ?? Guid.Empty,
            ["from"] = ColumnTypes.ToTicks(period.From),
            ["until"] = ColumnTypes.ToTicks(period.Until),
        };
        var allowance = AllowanceSql.Create(filter.Rules, zone, parameters);
        return await tables.ListAsync<Group>(
            $"""
            SELECT {GroupColumns}, count(*) AS count FROM (
              SELECT certificate, {GroupColumns}, count(*) AS entries FROM tally_entry
              WHERE campaign = @campaign AND zone = @zone AND time < @until {SessionCondition}
              GROUP BY {GroupColumns}, certificate HAVING max(time) < @from) AS a
            WHERE entries >= {allowance} GROUP BY {GroupColumns}
            """,
            parameters,
            cancellationToken
        );
    }

    private static long CountEntitled(
        IEnumerable<Group> groups,
        List<TimeWindow> windows,
        HashSet<TimeWindow> except
    ) =>
        groups
            .Where(group => !group.Revoked && !group.Blocked)
            .Where(group => !except.Contains(new(group.ValidFrom, group.ValidUntil)))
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

    private sealed record Group(
        string? TicketType,
        DateTimeOffset ValidFrom,
        DateTimeOffset ValidUntil,
        bool Revoked,
        bool Blocked,
        long Count
    );
}
