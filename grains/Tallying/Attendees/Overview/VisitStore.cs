namespace Actors.Tallying.Attendees;

/// <summary>Counts visitors and check-ins over days, as far as <see cref="AttendanceIndex"/> has caught up.</summary>
/// <remarks>Only the zone and the ticket type of a filter apply.</remarks>
public sealed class VisitStore(Tables tables)
{
    /// <summary>Returns the days from the first check-in to the last, or null if there is none.</summary>
    public async Task<DayRange?> FindRangeAsync(
        string campaign,
        AttendeeFilter filter,
        CancellationToken cancellationToken
    )
    {
        const string SelectTimes = "SELECT time FROM tally_entry WHERE campaign = @campaign AND zone = @zone";
        var days = new List<DateOnly>();
        foreach (var zone in filter.Zones)
        {
            var times = await tables.ListAsync<DateTimeOffset>(
                $"""
                SELECT time FROM ({SelectTimes} ORDER BY time LIMIT 1) AS earliest
                UNION ALL SELECT time FROM ({SelectTimes} ORDER BY time DESC LIMIT 1) AS latest
                """,
                new { campaign, zone = zone.Id },
                cancellationToken
            );
            days.AddRange(times.Select(time => ZoneDays.GetDay(filter.Rules, zone, time)));
        }

        return days.Count == 0 ? null : new DayRange(days.Min(), days.Max());
    }

    /// <summary>Returns the visits of each ticket type, most visitors first. An attendee has only one type.</summary>
    public async Task<IReadOnlyList<TicketTypeVisits>> CountAsync(
        string campaign,
        AttendeeFilter filter,
        DayRange days,
        CancellationToken cancellationToken
    )
    {
        var parameters = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["campaign"] = campaign,
            ["type"] = filter.Type ?? "",
        };

        // Each zone has its own end of the day, and its own range in the index.
        var selects = new List<string>();
        foreach (var (index, zone) in filter.Zones.Index())
        {
            parameters[$"zone{index}"] = zone.Id;
            parameters[$"from{index}"] = ColumnTypes.ToTicks(ZoneDays.GetPeriod(filter.Rules, zone, days.From).From);
            parameters[$"until{index}"] = ColumnTypes.ToTicks(ZoneDays.GetPeriod(filter.Rules, zone, days.To).Until);
            selects.Add(
                $"""
                SELECT ticket_type, certificate FROM tally_entry
                WHERE campaign = @campaign AND zone = @zone{index} AND time >= @from{index} AND time < @until{index}
                """
            );
        }

        return await tables.ListAsync<TicketTypeVisits>(
            $"""
            SELECT ticket_type AS type, count(DISTINCT certificate) AS visitors, count(*) AS entries
            FROM ({string.Join(" UNION ALL ", selects)}) AS visits
            {(filter.Type is null ? "" : "WHERE ticket_type = @type")}
            GROUP BY ticket_type ORDER BY 2 DESC, 1
            """,
            parameters,
            cancellationToken
        );
    }

    /// <summary>Returns whether any attendee checked in to any zone on some days.</summary>
    internal async Task<bool> HasEntriesAsync(
        string campaign,
        EntryRules rules,
        DayRange days,
        CancellationToken cancellationToken
    )
    {
        foreach (var zone in rules.Zones)
        {
            var times = await tables.ListAsync<DateTimeOffset>(
                """
                SELECT time FROM tally_entry
                WHERE campaign = @campaign AND zone = @zone AND time >= @since AND time < @until LIMIT 1
                """,
                new
                {
                    campaign,
                    zone = zone.Id,
                    since = ColumnTypes.ToTicks(ZoneDays.GetPeriod(rules, zone, days.From).From),
                    until = ColumnTypes.ToTicks(ZoneDays.GetPeriod(rules, zone, days.To).Until),
                },
                cancellationToken
            );
            if (times.Length > 0)
            {
                return true;
            }
        }

        return false;
    }
}
