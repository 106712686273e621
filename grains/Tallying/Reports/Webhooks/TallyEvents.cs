using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Tallying.Reports;

/// <summary>Reads the scan log from a webhook's cursors and creates webhook events for entries, undos and conflicts.</summary>
internal sealed class TallyEvents(Tables tables, WithheldRecords withheld, SkippedItemTracker skipped) : IWebhookFeed
{
    /// <summary>
    /// The SQL for the ID of the entry that the undo <c>e</c> cancels, as it was scanned. A replacement has only a copy
    /// of it. It is NULL if the target has been copied on, because the undo of that copy is the one that counts.
    /// </summary>
    private const string UndoneScanSql = """
        (WITH RECURSIVE origin (event_id, place) AS (
            SELECT e.related_event, e.id
            UNION ALL SELECT moved.related_event, moved.id FROM origin CROSS JOIN tally_event moved
            WHERE moved.event_id = origin.event_id AND moved.related_event IS NOT NULL AND moved.id < origin.place)
          SELECT event_id FROM origin
          WHERE NOT EXISTS (SELECT 1 FROM tally_event passed_on
            WHERE passed_on.related_event = e.related_event AND passed_on.certificate <> e.certificate
              AND passed_on.type = @entry AND passed_on.id < e.id)
          ORDER BY place LIMIT 1)
        """;

    /// <summary>
    /// The SQL condition that the attendee checked in before the row <c>e</c> with another of their certificates.
    /// </summary>
    private static readonly string s_hasEarlierVisitSql = $"""
        EXISTS (SELECT 1 FROM tally_certificate other CROSS JOIN tally_event earlier
          WHERE {TicketSql.BelongsTo("other", TicketSql.TicketIdOf("e.certificate"))}
            AND other.certificate <> e.certificate AND earlier.certificate = other.certificate
            AND earlier.id < e.id AND earlier.passage = {PassageSql.Entry})
        """;

    private static readonly WebhookEventType<FirstEntryData> s_firstEntry = new(
        "tally.first_entry",
        Translatable("First check-in")
    )
    {
        CanBeLimited = true,
    };

    private static readonly ChangeEventType<EntryIds> s_entry = new("tally.entry", Translatable("Every check-in"))
    {
        CanBeLimited = true,
    };

    private static readonly ChangeEventType<EntryIds> s_entryUndone = new(
        "tally.entry_undone",
        Translatable("Check-in undone")
    )
    {
        CanBeLimited = true,
    };

    private static readonly WebhookEventType<EntryConflictData> s_conflict = new(
        "tally.conflict",
        Translatable("Check-in conflict")
    )
    {
        CanBeLimited = true,
    };

    public static IReadOnlyList<WebhookEventType> Types { get; } = [s_firstEntry, s_entry, s_entryUndone, s_conflict];

    public string SignalName => TallySignals.Scans;

    public string ItemName => "scans";

    public string TypePrefix => "tally.";

    public string SelectEndsSql => TallyLog.SelectCampaignEndsSql;

    public ValueTask<string?> GetLogVersionAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<string>(PartitionedLog.SelectVersionSql, parameters: null, cancellationToken);

    public ValueTask<ImmutableArray<UnreadRange>> ListUnreadAsync(string hook, CancellationToken cancellationToken) =>
        tables.ListAsync<UnreadRange>(
            $"""
            SELECT ends.campaign, coalesce(c.place, 0) AS after, ends.place AS up_to
            FROM webhook w CROSS JOIN ({TallyLog.SelectCampaignEndsSql}) AS ends
            LEFT JOIN webhook_cursor c ON c.hook = w.id AND c.campaign = ends.campaign
            WHERE w.id = @hook AND ends.place > coalesce(c.place, 0)
            """,
            new { hook },
            cancellationToken
        );

    public async Task<WebhookFeedBatch> ReadAsync(
        ImmutableArray<UnreadRange> unread,
        int limit,
        IReadOnlyList<string> campaigns,
        CancellationToken cancellationToken
    )
    {
        List<ScanRow> rows = [];
        var end = long.MaxValue;
        var real = unread.Where(part => !SampleIds.IsSample(part.Campaign));
        foreach (var part in real.Where(part => campaigns.Count == 0 || campaigns.Contains(part.Campaign)))
        {
            var found = await ReadRowsAsync(part with { UpTo = Math.Min(part.UpTo, end) }, limit, cancellationToken);
            rows = [.. rows.Concat(found).OrderBy(row => row.Id)];
            if (rows.Count >= limit)
            {
                // Cut by position and not by count, because all cursors move to this position.
                end = rows[limit - 1].Id;
                rows.RemoveAll(row => row.Id > end);
            }
        }

        var cursors = unread
            .Where(part => part.After < end)
            .Select(part => new WebhookCursor(part.Campaign, Math.Min(part.UpTo, end)));
        var remaining = unread
            .Where(part => part.UpTo > end)
            .Select(part => part with { After = Math.Max(part.After, end) });
        return new WebhookFeedBatch(CreateEvents(rows), [.. cursors], [.. remaining]);
    }

    /// <remarks>The condition on <c>related_event</c> omits the passages that were copied to a replacement.</remarks>
    private ValueTask<ImmutableArray<ScanRow>> ReadRowsAsync(
        UnreadRange part,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<ScanRow>(
            $"""
            SELECT {TallyLog.Columns}, id, {s_hasEarlierVisitSql} AS has_earlier_visit,
              {TicketSql.TicketIdOf("e.certificate")} AS ticket,
              CASE WHEN type = {PassageSql.Undo} THEN {UndoneScanSql} END AS undone_scan,
              (SELECT data FROM tally_certificate c WHERE c.certificate = e.certificate) AS data
            FROM tally_event e WHERE campaign = @Campaign AND id > @After AND id <= @UpTo
              AND (related_event IS NULL OR type = {PassageSql.Undo})
              AND (conflicts IS NOT NULL OR (type IN ({PassageSql.Entry}, {PassageSql.Undo}) AND counts IS NOT NULL))
            ORDER BY id LIMIT @limit
            """,
            new
            {
                part.Campaign,
                part.After,
                part.UpTo,
                entry = PassageSql.Entry,
                limit,
            },
            cancellationToken
        );

    private WebhookEvent[] CreateEvents(List<ScanRow> rows)
    {
        var events = new List<WebhookEvent>();
        foreach (var row in rows.Where(row => !withheld.Contains(ErasureKeys.AttendeeKind, row.Certificate)))
        {
            try
            {
                // The IDs come first, so that a ticket with damaged data still has its entry reported.
                var logged = row.ToTallyRow();
                events.AddRange(CreateEntryEvents(row, logged));
                events.AddRange(CreateHolderEvents(row, logged));
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                skipped.RecordSkippedItem(nameof(TallyEvents), $"the scan at position {row.Id}", exception);
            }
        }

        return [.. events];
    }

    private static WebhookEvent[] CreateEntryEvents(ScanRow stored, TallyRow row) =>
        row switch
        {
            { Scan.Type: TallyEventType.Seen, Counts.Entries: > 0 } => CreateEntryEvents(
                s_entry,
                stored.Ticket,
                row,
                row.Scan.EventId
            ),
            { Counts.Entries: < 0 } when stored.UndoneScan is { } undone => CreateEntryEvents(
                s_entryUndone,
                stored.Ticket,
                row,
                undone
            ),
            _ => [],
        };

    private static WebhookEvent[] CreateEntryEvents(
        ChangeEventType<EntryIds> type,
        Guid ticket,
        TallyRow row,
        Guid entry
    ) =>
        type.Create(
            $"{entry}",
            LogPositionCounter.GetTimeAt(row.Position),
            GetActor(row),
            [new EntryIds(row.Certificate, row.Scan.Campaign, ticket, entry, row.Scan.ZoneId)]
        );

    private static Actor GetActor(TallyRow row)
    {
        if (row.Scan.ReaderId == Guid.Empty)
        {
            return row.Actor ?? Actor.Unknown;
        }

        return new Actor(ShopReaders.IsShop(row.Scan.ReaderId) ? ActorKind.Shop : ActorKind.Scanner);
    }

    /// <summary>Returns the events that contain the certificate's data.</summary>
    private static List<WebhookEvent> CreateHolderEvents(ScanRow stored, TallyRow row)
    {
        var recorded = LogPositionCounter.GetTimeAt(row.Position);
        var scan = row.Scan;
        var holder = (ColumnTypes.FromJsonOrNull<TextPair[]>(stored.Data) ?? [])
            .DistinctBy(pair => pair.Key)
            .ToDictionary(pair => pair.Key, pair => pair.Value);
        var events = new List<WebhookEvent>();
        if (IsFirstEntryOfCertificate(row) && !stored.HasEarlierVisit)
        {
            var entry = new WebhookScan(scan.EventId, scan.ReaderName, scan.Time);
            var payload = new FirstEntryData(scan.Campaign, row.Certificate, holder, scan.Gate, entry, scan.ZoneId);
            events.Add(s_firstEntry.Create($"{scan.EventId}", recorded, payload));
        }

        foreach (var conflict in row.OpenedConflicts)
        {
            var payload = new EntryConflictData(
                scan.Campaign,
                row.Certificate,
                holder,
                WebhookScan.From(conflict.Earlier ?? conflict.Entry),
                WebhookScan.From(conflict.Entry),
                conflict.Zone,
                JsonNamingPolicy.KebabCaseLower.ConvertName(conflict.Reason.ToString())
            );
            events.Add(s_conflict.Create($"{scan.EventId} {conflict.Entry.EventId}", recorded, payload));
        }

        return events;
    }

    /// <summary>Returns whether the row added an entry, and the certificate had none in any zone.</summary>
    private static bool IsFirstEntryOfCertificate(TallyRow row) =>
        row is { Scan.Type: TallyEventType.Seen, Counts.Entries: > 0 }
        && row.State!.Zones.Sum(visit => visit.Entries) == 1;

    private sealed record ScanRow : TallyEventRow
    {
        public required string? Data { get; init; }

        public required bool HasEarlierVisit { get; init; }

        public required Guid Ticket { get; init; }

        public required Guid? UndoneScan { get; init; }
    }
}
