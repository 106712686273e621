namespace Actors.Tallying.Doors;

/// <summary>Reads a campaign's <see cref="LinkDates"/>. Each date is at the end of an index.</summary>
public sealed class LinkDatesStore(Tables tables)
{
    /// <summary>The expression of the index <c>tally_certificate_dated</c>.</summary>
    private const string TicketDateSql = "coalesce(validity_end, validity_start)";

    /// <summary>
    /// The scans that show that a door is running. Neither staff's later corrections do, nor what a reader uploads long
    /// after its link has ended: the reader chooses the times of those scans.
    /// </summary>
    private static readonly string s_fromDoorScansSql = $"""
        FROM tally_event
        WHERE campaign = @campaign AND id >= @position AND reader <> @staff AND related_event IS NULL AND is_late IS NULL
          AND type IN ({(int)TallyEventType.Seen}, {(int)TallyEventType.Exit}, {(int)TallyEventType.Refused})
        """;

    public async Task<LinkDates> ReadAsync(string campaign, EntryRules rules, CancellationToken cancellationToken)
    {
        // A reader also chooses the dates of its walk-ins, so their tickets do not count.
        var rows = await tables.ListAsync<DatesRow>(
            $"""
            SELECT
              (SELECT archived_at FROM tally_campaign_lifecycle WHERE campaign = @campaign) AS archived_at,
              (SELECT ends_at FROM tally_session WHERE campaign = @campaign AND NOT is_called_off
                ORDER BY ends_at DESC LIMIT 1) AS last_session,
              (SELECT {TicketDateSql} FROM tally_certificate c
                WHERE campaign = @campaign AND {TicketDateSql} IS NOT NULL AND session_id IS NULL AND NOT revoked
                  AND NOT EXISTS (SELECT 1 FROM tally_walk_in w WHERE w.certificate = c.certificate)
                ORDER BY {TicketDateSql} DESC LIMIT 1) AS last_ticket
            """,
            new { campaign },
            cancellationToken
        );
        var row = rows[0];

        // The sample event is dated to the day of its creation, and is there to be tried on any later day.
        var lastDate = SampleIds.IsSample(campaign) ? null : GetLastDate(rules, row);
        DateTimeOffset?[] starts = [lastDate, row.ArchivedAt];
        var lastScanAt = starts.Min() is { } since ? await FindLastScanAsync(campaign, since, cancellationToken) : null;
        return new(lastDate, row.ArchivedAt, lastScanAt);
    }

    private static DateTimeOffset? GetLastDate(EntryRules rules, DatesRow row)
    {
        if (EventHours.GetEventWindow(rules) is not { } window)
        {
            return null;
        }

        var lastWindow = rules.GetWindows().Max(other => (DateTimeOffset?)other.Until);
        DateTimeOffset?[] dates = [window.Until, lastWindow, row.LastSession, row.LastTicket];
        return dates.Max();
    }

    /// <summary>Returns the time of the latest scan among those that were stored since a time.</summary>
    private async Task<DateTimeOffset?> FindLastScanAsync(
        string campaign,
        DateTimeOffset since,
        CancellationToken cancellationToken
    )
    {
        if (await FindTimeAsync($"SELECT time {s_fromDoorScansSql} ORDER BY id DESC LIMIT 1", since) is not { } last)
        {
            return null;
        }

        // The last row can be an old scan from a backlog. Any later scan was stored after that scan's time.
        DateTimeOffset?[] times = [last, await FindTimeAsync($"SELECT max(time) AS time {s_fromDoorScansSql}", last)];
        return times.Max();

        async Task<DateTimeOffset?> FindTimeAsync(string sql, DateTimeOffset storedSince)
        {
            var parameters = new
            {
                campaign,
                position = LogPositionCounter.GetPositionAt(storedSince),
                staff = Guid.Empty,
            };
            return (await tables.FindAsync<TimeRow>(sql, parameters, cancellationToken))?.Time;
        }
    }

    private sealed record DatesRow(DateTimeOffset? ArchivedAt, DateTimeOffset? LastSession, DateTimeOffset? LastTicket);

    private sealed record TimeRow(DateTimeOffset? Time);
}
