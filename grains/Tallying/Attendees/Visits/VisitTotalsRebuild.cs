namespace Actors.Tallying.Attendees;

/// <summary>Counts the indexed entries and the ticks, and marks the days of which entries have been deleted.</summary>
/// <remarks>
/// The attendee index counts the remaining entries when it catches up. Retention and reports wait until it has.
/// </remarks>
internal static class VisitTotalsRebuild
{
    private const int PageSize = 5_000;

    public static Rebuild Rebuild { get; } = new("visit-totals", RunAsync);

    private static async Task RunAsync(RebuildTables tables)
    {
        var campaigns = await tables.ListAsync<CampaignRow>(
            $"SELECT c.slug, c.name FROM tally_campaign_list c WHERE NOT {CampaignLifecycleStore.IsDeletedSql("c.slug")}",
            new { }
        );
        foreach (var (campaign, name) in campaigns)
        {
            var calendar = await VisitCalendar.LoadAsync(tables, campaign);
            await RecordEntriesAsync(tables, campaign, calendar);

            // Counting the ticks also settles the entries.
            await tables.ExecuteAsync(ArrivalLedger.CountTicks(campaign, Register.AllDays));
            await tables.ExecuteAsync(TallyTotals.NameCampaign(campaign, name));
            if (!SampleIds.IsSample(campaign) && await FindLastLossAsync(tables, campaign) is { } lostUntil)
            {
                var day = calendar.GetDay(lostUntil);
                await tables.ExecuteAsync(
                    Totals.MarkIncomplete(TallyingProduct.Module.Name, day),
                    Totals.MarkIncomplete(TallyTotals.GetTotalsGap(campaign), day),
                    Totals.MarkIncomplete(TallyTotals.GetRowsGap(campaign), day)
                );
            }
        }
    }

    private static async Task RecordEntriesAsync(RebuildTables tables, string campaign, VisitCalendar calendar)
    {
        var pages = KeysetPaging.ReadAsync<ChangeRow>(async last =>
            await tables.ListAsync<ChangeRow>(
                $"""
                SELECT change FROM tally_certificate WHERE campaign = @campaign AND change > @after
                ORDER BY change LIMIT {PageSize}
                """,
                new { campaign, after = last?.Change ?? -1 }
            )
        );
        await foreach (var page in pages)
        {
            var rows = await tables.ListAsync<EntryRow>(
                $"""
                SELECT c.certificate, {TicketSql.TicketId("c")} AS ticket_id, c.session_id AS ticket_session_id, e.zone,
                  e.time, e.session_id
                FROM tally_certificate c CROSS JOIN tally_entry e
                WHERE c.campaign = @campaign AND c.change >= @first AND c.change <= @last AND e.certificate = c.certificate
                """,
                new
                {
                    campaign,
                    first = page[0].Change,
                    last = page[^1].Change,
                }
            );
            var entries = rows.DistinctBy(row => (row.TicketId, row.Zone, row.Time))
                .Select(row => new DatedEntry(
                    row.Certificate,
                    row.Zone,
                    ColumnTypes.ToTicks(row.Time),
                    calendar.GetDayOfEntry(row.Time, row.TicketSessionId, row.SessionId).DayNumber
                ));
            await tables.ExecuteAsync(
                ArrivalLedger.RecordEntries(tables.JsonRowsSql("@rows", ArrivalLedger.EntryColumns), entries)
            );
        }
    }

    /// <summary>Returns a time after which no deleted entry was made, or null if none was deleted.</summary>
    /// <remarks>
    /// A deleted row leaves a hole in its certificate's numbers. The states on both sides tell whether it was an entry.
    /// </remarks>
    private static async Task<DateTimeOffset?> FindLastLossAsync(RebuildTables tables, string campaign)
    {
        var pages = KeysetPaging.ReadAsync<HoleRow>(async last =>
            await tables.ListAsync<HoleRow>(
                $"""
                SELECT e.id, e.time, e.state, e.type = {PassageSql.Entry} AND e.counts IS NOT NULL AS is_entry,
                  (SELECT former.state FROM tally_event former
                    WHERE former.certificate = e.certificate AND former.number < e.number
                    ORDER BY former.number DESC LIMIT 1) AS former_state
                FROM tally_event e
                WHERE e.campaign = @campaign AND e.id < @before AND e.number > 1 AND NOT EXISTS (
                  SELECT 1 FROM tally_event former WHERE former.certificate = e.certificate AND former.number = e.number - 1)
                ORDER BY e.id DESC LIMIT {PageSize}
                """,
                new { campaign, before = last?.Id ?? long.MaxValue }
            )
        );
        DateTimeOffset? latest = null;
        await foreach (var page in pages)
        {
            latest = page.Where(row => row.HasLostEntries)
                .Select(row => (DateTimeOffset?)row.Time)
                .Append(latest)
                .Max();
        }

        return latest;
    }

    private sealed record CampaignRow(string Slug, string Name);

    private sealed record ChangeRow(long Change);

    private sealed record EntryRow(
        Guid Certificate,
        Guid TicketId,
        Guid? TicketSessionId,
        string Zone,
        DateTimeOffset Time,
        Guid? SessionId
    );

    /// <summary>The first row after a hole.</summary>
    private sealed record HoleRow(long Id, DateTimeOffset Time, string? State, bool IsEntry, string? FormerState)
    {
        public bool HasLostEntries => CountEntries(State) - CountEntries(FormerState) > (IsEntry ? 1 : 0);

        private static int CountEntries(string? state)
        {
            try
            {
                return ColumnTypes.FromJsonOrNull<AdmissionState>(state)?.Zones.Sum(zone => zone.Entries) ?? 0;
            }
            catch (JsonException)
            {
                // One corrupt row must not stop the upgrade.
                return 0;
            }
        }
    }
}
