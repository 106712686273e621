namespace Actors.Tallying.Attendees;

/// <summary>Reads a campaign's open and resolved conflicts from the scan log.</summary>
/// <remarks>
/// The log rows only tell where to look. <see cref="AdmissionFold"/> decides from all of a certificate's events whether
/// a conflict still exists.
/// </remarks>
internal sealed class ConflictStore(Tables tables, AttendanceStore attendance)
{
    /// <summary>The number of attendees whose histories are in memory at the same time.</summary>
    private const int HistoriesPerRead = 100;

    private static readonly string s_currentSql = TicketSql.CurrentOf("e.certificate");

    /// <summary>Returns a page of conflicts, in the order of the log rows that opened them.</summary>
    /// <param name="limit">
    /// The maximum number of conflicts. The conflicts of one row are never split, so a single row can exceed it.
    /// </param>
    public async Task<ConflictPage> ReadAsync(
        string campaign,
        long after,
        int limit,
        CancellationToken cancellationToken
    )
    {
        var candidates = await tables.ListAsync<CandidateRow>(
            $"""
            SELECT id, {s_currentSql} AS holder FROM tally_event e
            WHERE campaign = @campaign AND id > @after AND conflicts IS NOT NULL
            ORDER BY id LIMIT @limit
            """,
            new
            {
                campaign,
                after,
                limit = limit + 1,
            },
            cancellationToken
        );
        var rows = candidates.Take(limit).ToList();
        var conflictsByPosition = await ReadConflictsAsync(rows, cancellationToken);
        var conflicts = new List<ConflictInfo>();
        var cursor = after;
        foreach (var position in rows.Select(row => row.Id))
        {
            var opened = conflictsByPosition[position].ToList();
            if (conflicts.Count > 0 && conflicts.Count + opened.Count > limit)
            {
                return new ConflictPage(cursor, More: true, [.. conflicts]);
            }

            conflicts.AddRange(opened);
            cursor = position;
        }

        return new ConflictPage(cursor, candidates.Length > limit, [.. conflicts]);
    }

    /// <summary>Returns the conflict of an entry, or null if the entry is not a conflict of this campaign.</summary>
    public async Task<ConflictInfo?> FindAsync(string campaign, Guid eventId, CancellationToken cancellationToken)
    {
        var entry = await tables.FindAsync<EntryRow>(
            $"SELECT campaign, {s_currentSql} AS holder FROM tally_event e WHERE event_id = @eventId",
            new { eventId },
            cancellationToken
        );
        if (entry is null || entry.Campaign != campaign)
        {
            return null;
        }

        var rows = await attendance.ReadRowsAsync([entry.Holder], cancellationToken);
        var history = new AttendeeHistory([.. rows[entry.Holder]]);
        return history.GetConflicts().FirstOrDefault(conflict => conflict.Later.EventId == eventId);
    }

    /// <summary>Returns the current conflicts that the rows opened, by log position.</summary>
    private async Task<ILookup<long, ConflictInfo>> ReadConflictsAsync(
        List<CandidateRow> rows,
        CancellationToken cancellationToken
    )
    {
        var positions = rows.Select(row => row.Id).ToHashSet();
        var found = new List<(long Position, ConflictInfo Conflict)>();
        foreach (var holders in rows.Select(row => row.Holder).Distinct().Chunk(HistoriesPerRead))
        {
            foreach (var history in await attendance.ReadRowsAsync(holders, cancellationToken))
            {
                found.AddRange(LocateConflicts([.. history]).Where(located => positions.Contains(located.Position)));
            }
        }

        return found.ToLookup(located => located.Position, located => located.Conflict);
    }

    /// <summary>
    /// Assigns each of an attendee's conflicts to one log row, so that it is listed once. If several rows opened it,
    /// the last one is chosen. A client that follows the cursor then also sees a conflict that was closed and reopened.
    /// </summary>
    private static IEnumerable<(long Position, ConflictInfo Conflict)> LocateConflicts(List<TallyRow> rows)
    {
        var openedAt = new Dictionary<Guid, long>();
        foreach (var row in rows)
        {
            foreach (var opened in row.OpenedConflicts)
            {
                openedAt[opened.Entry.EventId] = row.Position;
            }
        }

        return new AttendeeHistory(rows)
            .GetConflicts()
            .Select(conflict => (openedAt.GetValueOrDefault(conflict.Later.EventId), conflict));
    }

    private sealed record CandidateRow(long Id, Guid Holder);

    private sealed record EntryRow(string Campaign, Guid Holder);
}
