namespace Actors.Tallying.Attendees;

/// <summary>Finds the entry that had already used a certificate when a duplicate was admitted.</summary>
/// <remarks>
/// A late scan or an undo can change that entry without opening or closing the conflict, so the log does not record the
/// change. A few seeks in the passage index find the current one.
/// </remarks>
internal sealed class EarlierEntryReader(Tables tables)
{
    /// <summary>Returns the earlier entries by the duplicate's ID.</summary>
    public async Task<Dictionary<Guid, FirstScan>> ReadAsync(
        IEnumerable<Guid> duplicates,
        CancellationToken cancellationToken
    )
    {
        const string Before = "AND (p.time, p.event_id) < (later.time, later.event_id)";
        const string Oldest = "ORDER BY p.time, p.event_id LIMIT 1";
        const string Newest = "ORDER BY p.time DESC, p.event_id DESC LIMIT 1";
        var lastExit = Select("p.time, p.event_id", PassageSql.Exit, $"{Before} {Newest}");
        var rows = await tables.ListAsync<NeighbourRow>(
            $"""
            SELECT {TallyLog.Columns}, id, duplicate FROM (
              SELECT e.*, wanted AS duplicate
              FROM {tables.JsonRowsSql("@ids", "wanted uuid")} CROSS JOIN tally_event later CROSS JOIN tally_event e
              WHERE later.event_id = wanted AND e.event_id IN (
                later.event_id,
                {Select("p.event_id", PassageSql.Entry, $"{Before} {Newest}")},
                {Select("p.event_id", PassageSql.Exit, $"{Before} {Newest}")},
                {Select("p.event_id", PassageSql.Entry, Oldest)},
                {Select("p.event_id", PassageSql.Entry, $"AND (p.time, p.event_id) > {lastExit} {Oldest}")})) AS found
            """,
            new { ids = ColumnTypes.ToJson(duplicates.Select(wanted => new { wanted })), staff = Guid.Empty },
            cancellationToken
        );
        var earlierEntries = new Dictionary<Guid, FirstScan>();
        foreach (var scans in rows.GroupBy(row => row.Duplicate, row => row.ToScan()))
        {
            var duplicate = scans.First(scan => scan.EventId == scans.Key);
            var position = Passage.From(duplicate);
            var before = AdmissionFold.Create([.. scans.Where(scan => Passage.From(scan).IsBefore(position))]);
            if (before.State.GetVisit(duplicate.ZoneId).GetFirstScan(duplicate.Terms!.Policy) is { } earlier)
            {
                earlierEntries[scans.Key] = earlier;
            }
        }

        return earlierEntries;

        static string Select(string columns, int kind, string rest) =>
            $"""
                (SELECT {columns} FROM tally_event p
                  WHERE p.certificate = later.certificate AND p.zone = later.zone AND p.passage = {kind}
                    AND {PassageSql.IsNotUndone("p")} {rest})
                """;
    }

    private sealed record NeighbourRow : TallyEventRow
    {
        public required Guid Duplicate { get; init; }
    }
}
