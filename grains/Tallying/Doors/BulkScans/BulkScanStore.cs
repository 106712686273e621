namespace Actors.Tallying.Doors;

/// <summary>Finds the passages in the scan log that a <see cref="BulkScanCommand"/> applies to.</summary>
/// <remarks>
/// The log has no index by reader, because it would slow down every scan. Each call therefore filters a bounded range
/// of the campaign's rows.
/// </remarks>
internal sealed class BulkScanStore(Tables tables)
{
    public const int MaxRowsPerRange = 5_000;
    public const int MaxPassagesPerPage = 500;

    /// <summary>
    /// Returns the next passages that have not been undone: those to void, or the entries that no other passage
    /// follows.
    /// </summary>
    /// <remarks>
    /// A row that was written after the request is included if its scan time is earlier. That covers a passage that is
    /// copied to a replacement certificate while the command is running.
    /// </remarks>
    public async Task<PassagePage> ReadPageAsync(BulkScanIntent intent, CancellationToken cancellationToken)
    {
        var command = intent.Command;
        var rangeEnd = await tables.FindAsync<long?>(
            $"""
            SELECT id FROM tally_event WHERE campaign = @campaign AND id > @after
            ORDER BY id LIMIT 1 OFFSET {MaxRowsPerRange - 1}
            """,
            new { campaign = command.Campaign, after = intent.Cursor },
            cancellationToken
        );
        var rows = await tables.ListAsync(
            $"""
            SELECT {TallyLog.Columns}, id FROM tally_event e
            WHERE campaign = @campaign AND id > @after AND id <= @upTo
              AND (id <= @requestPosition OR time < @requestedAt)
              AND passage IS NOT NULL
              AND {GetCondition(command)} AND {PassageSql.IsNotUndone("e")}
            ORDER BY id LIMIT {MaxPassagesPerPage}
            """,
            new
            {
                campaign = command.Campaign,
                after = intent.Cursor,
                upTo = rangeEnd ?? long.MaxValue,
                requestPosition = intent.RequestPosition,
                requestedAt = intent.Progress.RequestedAt,
                reader = command.Reader ?? Guid.Empty,
                since = command.Since ?? DateTimeOffset.MinValue,
                before = command.Before ?? DateTimeOffset.MinValue,
                zone = command.Zone ?? "",
                staff = Guid.Empty,
            },
            (TallyEventRow row) => row.ToTallyRow(),
            cancellationToken
        );
        var nextCursor = rows is [.., var last] ? last.Position : rangeEnd;
        rows = rows.RemoveAll(row => intent.IsInGap(row.Scan.Time));
        return new PassagePage(command.IsVoid() ? rows : await AmendAsync(rows, cancellationToken), nextCursor);
    }

    private async Task<ImmutableArray<TallyRow>> AmendAsync(
        ImmutableArray<TallyRow> entries,
        CancellationToken cancellationToken
    )
    {
        var ids = entries.Select(row => row.Scan.EventId);
        var amendments = (await PassageStore.ReadAmendmentsAsync(tables, ids, cancellationToken)).ToLookup(scan =>
            scan.RelatedEventId
        );
        return
        [
            .. entries.Select(row => row with { Scan = AdmissionFold.Amend(row.Scan, amendments[row.Scan.EventId]) }),
        ];
    }

    private static string GetCondition(BulkScanCommand command)
    {
        if (command.Reader is not null)
        {
            // A scan that claims to be older than the reader's last sync has a false time. Judge it by its upload, so
            // that backdating does not protect it.
            return $"""
                reader = @reader AND type IN ({PassageSql.Entry}, {PassageSql.Exit})
                  AND (time >= @since OR (received_at >= @since AND reader_time + clock_offset < not_before))
                """;
        }

        if (command.Before is not null)
        {
            return $"type IN ({PassageSql.Entry}, {PassageSql.Exit}) AND time < @before";
        }

        var isInZone = command.Zone is null ? "" : "AND zone = @zone";
        return $"""
            type = {PassageSql.Entry} {isInZone} AND NOT EXISTS (SELECT 1 FROM tally_event later
              WHERE later.certificate = e.certificate AND later.zone = e.zone
                AND later.passage IN ({PassageSql.Entry}, {PassageSql.Exit})
                AND (later.time, later.event_id) > (e.time, e.event_id) AND {PassageSql.IsNotUndone("later")})
            """;
    }
}

/// <param name="NextCursor">The cursor of the next page, or null at the end of the log.</param>
internal sealed record PassagePage(ImmutableArray<TallyRow> Passages, long? NextCursor);
