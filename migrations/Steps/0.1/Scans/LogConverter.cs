namespace Actors.Migrations.FirstFormat;

/// <summary>Converts the scan log, one certificate at a time.</summary>
/// <param name="head">The last position that any campaign has given out, in microseconds since the Unix epoch.</param>
/// <param name="findTerms">Returns null for a certificate that does not exist.</param>
internal sealed class LogConverter(long head, Func<Guid, CertificateTerms?> findTerms)
{
    private readonly HashSet<long> _restoredPositions = [];

    public long Head { get; private set; } = head;

    /// <summary>Returns a certificate's rows in the order of their numbers. Each scan has a position.</summary>
    /// <param name="log">The certificate's rows, in the order of their positions.</param>
    public List<(OldScan Scan, Decision Decision)> Convert(Guid certificate, List<OldScan> log, Visit stored)
    {
        // A reorder row becomes a column of the scan that caused it.
        var scans = log.Where(row => row.Type != ScanType.Reorder).DistinctBy(scan => scan.Id).ToList();
        scans = scans.ConvertAll(scan => WithoutInvalidTarget(scan, scans));
        var asked = scans.FindAll(scan => scan.Type != ScanType.Refused);
        var decided = asked.FindAll(scan => scan.Position is not null);

        var rows = decided.Zip(new LogReplay(log, stored).Run(decided)).ToList();
        rows.AddRange(DecidePending(certificate, asked.Where(scan => scan.Position is null), stored));
        if (rows.Count == 0 && RestoreLastScan(certificate, stored) is { } restored)
        {
            rows.Add(restored);
        }

        foreach (var refused in scans.Where(scan => scan.Type == ScanType.Refused))
        {
            rows.Add((WithPosition(refused), new(refused.Outcome, Visit: null)));
        }

        return rows;
    }

    /// <summary>A reader can take back only its own scan or exit. 0.1 stores no other target with an undo.</summary>
    private static OldScan WithoutInvalidTarget(OldScan scan, List<OldScan> scans)
    {
        if (scan is not { Type: ScanType.Undo, Outcome: Outcome.Unknown or Outcome.Unconfirmed })
        {
            return scan;
        }

        var target = scans.Find(other => other.Id == scan.Related);
        var isValid =
            target is { Type: ScanType.Seen or ScanType.Exit } && target.Entry.ReaderId == scan.Entry.ReaderId;
        return isValid ? scan : scan with { Related = null };
    }

    private static long ToMicroseconds(DateTimeOffset time) =>
        (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;

    /// <summary>Decides the scans that were waiting at the stop, as the next start would have.</summary>
    private IEnumerable<(OldScan, Decision)> DecidePending(Guid certificate, IEnumerable<OldScan> pending, Visit visit)
    {
        foreach (var scan in pending.OrderBy(scan => (scan.Time, scan.Type, scan.Id)))
        {
            var decision = VisitRules.Recall(visit, scan.Id);
            if (decision is null && CertificateTerms.FindRefusal(findTerms(certificate), scan) is { } refusal)
            {
                decision = new(refusal, visit);
            }

            decision ??= VisitRules.Decide(visit, scan);
            visit = decision.Visit!;
            yield return (WithPosition(scan), decision);
        }
    }

    /// <summary>
    /// Retention deleted all rows of a certificate, and left its state. 0.1 reads the state from the newest row, so the
    /// last entry or exit that the state remembers gets its row back. The campaign's counts already include it.
    /// </summary>
    private (OldScan, Decision)? RestoreLastScan(Guid certificate, Visit stored)
    {
        var lastStay = stored.Closed.LastOrDefault();
        if ((stored.First ?? lastStay?.First) is not { } first || findTerms(certificate) is not { } terms)
        {
            return null;
        }

        // The state does not say which reader saw an exit.
        var (type, outcome, entry) = stored.First is null
            ? (ScanType.Exit, Outcome.Left, new Entry(lastStay!.ClosedBy, Guid.Empty, "", lastStay.ClosedAt))
            : (ScanType.Seen, Outcome.First, first);
        var position = ToMicroseconds(entry.Time);
        while (!_restoredPositions.Add(position))
        {
            position--;
        }

        Head = Math.Max(Head, position);
        return (
            new(terms.Campaign, position, type, outcome, entry, entry.Time, entry.Time),
            new(outcome, stored, first)
        );
    }

    private OldScan WithPosition(OldScan scan)
    {
        if (scan.Position is not null)
        {
            return scan;
        }

        Head = Math.Max(Head + 1, ToMicroseconds(scan.ReceivedAt));
        return scan with { Position = Head };
    }
}
