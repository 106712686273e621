namespace Actors.Tallying.Sources;

/// <summary>Compares one ticket's history with what a shop knows of it. It has no side effects.</summary>
/// <remarks>
/// Each result follows from the whole history, so a step can be repeated after a crash or a restore. The shop reports
/// a ticket whenever its scans change, which settles every request whose answer was lost.
/// </remarks>
/// <param name="records">The stored records by event ID. Those of other tickets are ignored.</param>
internal sealed class ShopScanComparison(
    ShopLink link,
    string ticketId,
    Attendee attendee,
    IReadOnlyDictionary<Guid, ShopScanRecord> records
)
{
    private static readonly TimeSpan s_precision = TimeSpan.FromMilliseconds(1);

    /// <summary>A scan that a phone sends again after a restore gets a slightly different corrected time.</summary>
    private static readonly TimeSpan s_recoveryDrift = TimeSpan.FromSeconds(5);

    private readonly Guid _list = link.GetReaderId();

    /// <summary>The entries and exits of the main zone, including undone ones, but no copies.</summary>
    private readonly List<TallyRow> _passages =
    [
        .. attendee.Rows.Where(row => row.Scan is { IsPassage: true, ZoneId: Zone.MainId, RelatedEventId: null }),
    ];

    private IEnumerable<TallyRow> OurPassages => _passages.Where(row => !ShopReaders.IsShop(row.Scan.ReaderId));

    private IEnumerable<TallyRow> ShopPassages => _passages.Where(row => row.Scan.ReaderId == _list);

    /// <summary>Returns the records that new scans and undos add or change.</summary>
    public IEnumerable<ShopScanRecord> FollowHistory() => ListRecords().Where(IsChanged);

    /// <summary>Returns what to store, given the scans that the shop now has for the ticket.</summary>
    /// <param name="retention">Older scans are left alone, because the log may have deleted them.</param>
    public ShopScanChanges FollowShop(ShopTicket ticket, DateTimeOffset now, TimeSpan retention)
    {
        var matches = Match(ticket.Scans);
        var changed = ListRecords()
            .Where(record => ticket.HasAllScans || matches.ContainsKey(record.EventId))
            .Select(record => ApplyMatch(record, matches.GetValueOrDefault(record.EventId)))
            .Where(IsChanged);
        var withdrawn = ShopPassages
            .Where(row => ticket.HasAllScans && !matches.ContainsKey(row.Scan.EventId) && FindUndo(row) is null)
            .Where(row => now - row.Scan.Time < retention)
            .Select(row => CreateWithdrawal(row, now));
        var added = ticket
            .Scans.Except(matches.Values)
            .Where(scan => !IsFromOwnDevice(scan) && now - scan.Time < retention)
            .OrderBy(scan => scan.Time)
            .Select(scan => CreatePassage(scan, now));
        return new([.. changed], [.. withdrawn, .. added]);
    }

    private static ShopScanRecord ApplyMatch(ShopScanRecord record, ShopScan? match)
    {
        if (match is null)
        {
            var wasThere = record.State is ShopScanState.Sent or ShopScanState.ToAnnul or ShopScanState.NotAnnulled;
            return wasThere ? record.WithState(ShopScanState.Absent) : record;
        }

        var state = record switch
        {
            { UndoneAt: null } => ShopScanState.Sent,
            { State: ShopScanState.Annulled or ShopScanState.NotAnnulled } => ShopScanState.NotAnnulled,
            _ => ShopScanState.ToAnnul,
        };
        return record.WithState(state) with { Device = match.DeviceId ?? record.Device };
    }

    private IEnumerable<ShopScanRecord> ListRecords()
    {
        foreach (var row in OurPassages)
        {
            yield return ApplyUndo(GetRecord(row, ShopScanState.ToSend), FindUndo(row));
        }

        foreach (var row in ShopPassages.Where(passage => FindUndo(passage)?.ReaderId == Guid.Empty))
        {
            yield return ApplyUndo(GetRecord(row, ShopScanState.NotAnnulled), FindUndo(row));
        }
    }

    private static ShopScanRecord ApplyUndo(ShopScanRecord record, Scan? undo)
    {
        if (undo is null)
        {
            return record;
        }

        var state = record.State switch
        {
            ShopScanState.ToSend or ShopScanState.Refused => ShopScanState.Absent,
            ShopScanState.Sent => ShopScanState.ToAnnul,
            _ => record.State,
        };
        return record.WithState(state) with { UndoneAt = undo.Time };
    }

    /// <summary>Finds the shop's scan for each passage. Ours come back without their ID, but with their time.</summary>
    private Dictionary<Guid, ShopScan> Match(IReadOnlyList<ShopScan> scans)
    {
        var importedIds = ShopPassages.Select(row => row.Scan.EventId).ToHashSet();
        var matches = ShopPassages
            .DistinctBy(row => row.Certificate)
            .SelectMany(row => scans.Select(scan => (Id: GetEventId(row.Certificate, scan), Scan: scan)))
            .Where(match => importedIds.Contains(match.Id))
            .DistinctBy(match => match.Id)
            .ToDictionary(match => match.Id, match => match.Scan);
        var unmatched = scans.Except(matches.Values).ToList();
        MatchByTime(s_precision, IsFromOwnDevice);
        MatchByTime(s_recoveryDrift, IsFromOwnDevice);

        // A restore can make the connection forget one of its devices, and an older shop names none.
        MatchByTime(s_precision, scan => scan.DeviceId is not null || !scan.IsDeviceKnown);
        return matches;

        void MatchByTime(TimeSpan tolerance, Func<ShopScan, bool> isCandidate)
        {
            // Of two passages with the same time, the one that is known to be in the shop comes first.
            var remaining = OurPassages
                .Select(row => GetRecord(row, ShopScanState.ToSend))
                .Where(record => !matches.ContainsKey(record.EventId))
                .OrderBy(record => record.State != ShopScanState.Sent)
                .ThenBy(record => record.State is not (ShopScanState.ToAnnul or ShopScanState.NotAnnulled));
            foreach (var record in remaining.ToList())
            {
                var match = unmatched.Find(scan =>
                    scan.IsExit == record.IsExit
                    && (scan.Time - record.Time).Duration() < tolerance
                    && (record.Device is null || !scan.IsDeviceKnown || record.Device == scan.DeviceId)
                    && isCandidate(scan)
                );
                if (match is not null)
                {
                    matches.Add(record.EventId, match);
                    unmatched.Remove(match);
                }
            }
        }
    }

    private PassageMoves.Step CreatePassage(ShopScan scan, DateTimeOffset now)
    {
        var certificate = attendee.Certificate.Id;
        var type = scan.IsExit ? TallyEventType.Exit : TallyEventType.Seen;
        var time = TimeCorrection.TruncateToMicroseconds(scan.Time.ToUniversalTime());
        var passage = new Scan(
            GetEventId(certificate, scan),
            _list,
            ShopReaders.Name,
            link.Campaign,
            Time: time < now ? time : now,
            type,
            ReaderTime: time,
            ReceivedAt: now,
            Zone: Zone.MainId,
            Answer: DoorAnswers.GetAccepting(type)
        );
        return new(certificate, passage);
    }

    private PassageMoves.Step CreateWithdrawal(TallyRow passage, DateTimeOffset now)
    {
        var current = attendee.History.FindCurrentRow(passage.Scan.EventId)!;
        var undo = PassageMoves.CreateUndo(CreateId($"withdrawn:{current.Scan.EventId}"), current.Scan, now);
        return new(current.Certificate, undo with { ReaderId = _list, ReaderName = ShopReaders.Name });
    }

    /// <summary>Returns what cancelled a passage, or null. Moving it to a replacement does not.</summary>
    private Scan? FindUndo(TallyRow passage)
    {
        var current = attendee.History.FindCurrentRow(passage.Scan.EventId)!.Scan;
        return attendee.History.IsUndone(current) ? attendee.Rows.First(row => row.Scan.Undoes(current)).Scan : null;
    }

    private ShopScanRecord GetRecord(TallyRow row, ShopScanState initialState)
    {
        var isExit = row.Scan.Type == TallyEventType.Exit;
        return records.GetValueOrDefault(row.Scan.EventId)
            ?? new(row.Scan.EventId, ticketId, row.Certificate, isExit, row.Scan.Time, initialState);
    }

    private bool IsChanged(ShopScanRecord record) => record != records.GetValueOrDefault(record.EventId);

    private bool IsFromOwnDevice(ShopScan scan) =>
        scan.DeviceId is { } device && link.OwnDeviceIds.Contains(device, StringComparer.Ordinal);

    private Guid GetEventId(Guid certificate, ShopScan scan) => CreateId($"scan:{certificate}:{scan.Id}");

    private Guid CreateId(string name) => HashedUuid.Create(Encoding.UTF8.GetBytes($"{_list}:{name}"));
}

/// <summary>The records to save for a ticket, and the events to add to its history, in order.</summary>
internal sealed record ShopScanChanges(List<ShopScanRecord> Records, List<PassageMoves.Step> Steps);
