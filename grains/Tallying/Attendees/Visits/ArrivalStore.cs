using System.Runtime.CompilerServices;

namespace Actors.Tallying.Attendees;

/// <summary>Reads what the <see cref="ArrivalLedger"/> has counted, as far as the index has caught up.</summary>
public sealed class ArrivalStore(Tables tables, TotalReader gaps)
{
    private const int RowsPerRead = 2_000;

    /// <summary>Returns all totals of a campaign, earliest first.</summary>
    public ValueTask<ImmutableArray<ArrivalTotal>> ListTotalsAsync(
        string campaign,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync(
            "SELECT day, zone, ticket_type, added, removed FROM tally_arrival_total WHERE campaign = @campaign ORDER BY day",
            new { campaign },
            (TotalRow row) => row.ToTotal(),
            cancellationToken
        );

    /// <summary>Returns the campaigns that have totals in a period, including the sample.</summary>
    public ValueTask<ImmutableArray<string>> ListCampaignsAsync(DayRange days, CancellationToken cancellationToken) =>
        tables.ListAsync<string>(
            $"""
            SELECT c.slug FROM tally_campaign_list c
            WHERE NOT {CampaignLifecycleStore.IsDeletedSql("c.slug")} AND EXISTS (
              SELECT 1 FROM tally_arrival_total t WHERE t.campaign = c.slug AND t.day >= @first AND t.day <= @last)
            """,
            new { first = days.From.DayNumber, last = days.To.DayNumber },
            cancellationToken
        );

    /// <summary>Returns the day from which no check-in or tick has been deleted, or null if none has.</summary>
    public Task<DateOnly?> FindRowsCompleteFromAsync(string campaign, CancellationToken cancellationToken) =>
        gaps.FindCompleteFromAsync(TallyTotals.GetRowsGap(campaign), cancellationToken);

    /// <summary>Returns the day from which the totals lack nothing, or null if they are complete.</summary>
    public Task<DateOnly?> FindTotalsCompleteFromAsync(string campaign, CancellationToken cancellationToken) =>
        gaps.FindCompleteFromAsync(TallyTotals.GetTotalsGap(campaign), cancellationToken);

    /// <summary>Returns the arrivals of a period in pages, ordered by day.</summary>
    /// <remarks>A page starts again at the last ticket of the previous page, so callers must ignore duplicates.</remarks>
    internal async IAsyncEnumerable<IReadOnlyList<Arrival>> ReadAsync(
        string campaign,
        DayRange days,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var day = days.From.DayNumber;
        var ticketId = Guid.Empty;
        while (true)
        {
            var rows = await tables.ListAsync<ArrivalRow>(
                $"""
                SELECT DISTINCT day, ticket_id, certificate, zone, ticket_type FROM tally_arrival
                WHERE campaign = @campaign AND (day, ticket_id) >= (@day, @ticketId) AND day <= @last
                ORDER BY day, ticket_id LIMIT {RowsPerRead}
                """,
                new
                {
                    campaign,
                    day,
                    ticketId,
                    last = days.To.DayNumber,
                },
                cancellationToken
            );
            yield return [.. rows.Select(row => row.ToArrival())];
            if (rows.Length < RowsPerRead)
            {
                yield break;
            }

            day = rows[^1].Day;
            ticketId = rows[^1].TicketId;

            // SQLite's driver completes synchronously. Let waiting scans use this thread.
            await Task.Yield();
        }
    }

    /// <summary>Returns the position of the last change to any ticket that has arrived, or null if none has.</summary>
    internal ValueTask<long?> FindLastTicketChangeAsync(string campaign, CancellationToken cancellationToken) =>
        tables.FindAsync<long?>(
            $"""
            SELECT c.change FROM tally_certificate c
            WHERE c.campaign = @campaign
              AND EXISTS (SELECT 1 FROM tally_arrival a WHERE a.ticket_id = {TicketSql.TicketId("c")})
            ORDER BY c.change DESC LIMIT 1
            """,
            new { campaign },
            cancellationToken
        );

    /// <summary>Returns the last day for which any of some scans counts, or null if none is an entry.</summary>
    internal Task<DateOnly?> FindLastDayOfScansAsync(IEnumerable<Guid> eventIds, CancellationToken cancellationToken) =>
        FindDayAsync(
            $"""
            SELECT max(a.day) FROM tally_entry e CROSS JOIN tally_certificate c CROSS JOIN tally_arrival a
            WHERE e.event_id IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND c.certificate = e.certificate AND a.ticket_id = {TicketSql.TicketId("c")} AND a.zone = e.zone
              AND a.time = e.time
            """,
            new { ids = ColumnTypes.ToJson(eventIds.Select(wanted => new { wanted })) },
            cancellationToken
        );

    /// <summary>Returns the last day on which the ticket of any of some certificates arrived, or null.</summary>
    internal Task<DateOnly?> FindLastDayOfTicketsAsync(
        IEnumerable<Guid> certificates,
        CancellationToken cancellationToken
    ) =>
        FindDayAsync(
            $"""
            SELECT max(a.day) FROM tally_certificate c CROSS JOIN tally_arrival a
            WHERE c.certificate IN (SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")})
              AND a.ticket_id = {TicketSql.TicketId("c")}
            """,
            new { ids = ColumnTypes.ToJson(certificates.Select(wanted => new { wanted })) },
            cancellationToken
        );

    /// <summary>Returns the last day with arrivals of a campaign that has sessions, or else null.</summary>
    internal Task<DateOnly?> FindLastDayWithSessionsAsync(string campaign, CancellationToken cancellationToken) =>
        FindDayAsync(
            """
            SELECT max(day) FROM tally_arrival_total
            WHERE campaign = @campaign AND EXISTS (SELECT 1 FROM tally_session WHERE campaign = @campaign)
            """,
            new { campaign },
            cancellationToken
        );

    private static string GetCountedZone(string zone) => zone is ArrivalLedger.TickZone ? Zone.MainId : zone;

    private async Task<DateOnly?> FindDayAsync(string sql, object parameters, CancellationToken cancellationToken) =>
        await tables.FindAsync<int?>(sql, parameters, cancellationToken) is { } day
            ? DateOnly.FromDayNumber(day)
            : null;

    private sealed record TotalRow(int Day, string Zone, string TicketType, long Added, long Removed)
    {
        public ArrivalTotal ToTotal() =>
            new(
                DateOnly.FromDayNumber(Day),
                GetCountedZone(Zone),
                TicketType,
                IsTicks: Zone is ArrivalLedger.TickZone,
                Added,
                Removed
            );
    }

    private sealed record ArrivalRow(int Day, Guid TicketId, Guid Certificate, string Zone, string TicketType)
    {
        public Arrival ToArrival() => new(DateOnly.FromDayNumber(Day), Certificate, GetCountedZone(Zone), TicketType);
    }
}

/// <summary>That a certificate's holder came to a zone on a day.</summary>
/// <param name="Type">The ID of the ticket type at that time, or an empty string for none.</param>
internal readonly record struct Arrival(DateOnly Day, Guid Certificate, string Zone, string Type);
