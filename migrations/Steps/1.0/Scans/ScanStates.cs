namespace Actors.Migrations.Scans;

/// <summary>
/// Gives each scan of 0.1 its zone, answer, check-in state, counts and conflicts, by replaying its certificate.
/// </summary>
[Step("1.0", "112-scans")]
internal sealed class ScanStates : IStep
{
    private const string Columns = "related_event, zone, answer, passage, terms, state, counts, conflicts, visit";

    public void Run(StoredData data)
    {
        // 1.0 writes this setting at its first start.
        var hasVersion1Run = data.Scalar<bool>(
            "SELECT EXISTS (SELECT 1 FROM setting WHERE name = 'tally-lists-migrated')"
        );
        var corrections = new CountCorrections(data);
        var rows = data.Stream(
            $"""
            SELECT {LoggedScan.Columns} FROM tally_event e
            WHERE number IS NOT NULL AND certificate IN ({LoggedScan.OldCertificatesSql}) ORDER BY certificate, number
            """
        );
        var histories = LoggedScan.GroupByCertificate(rows);
        data.Update(
            "tally_event",
            "event_id",
            Columns,
            histories.SelectMany(history => Replay(history, hasVersion1Run, corrections))
        );
        corrections.Save();
    }

    private static IEnumerable<object?[]> Replay(
        List<LoggedScan> history,
        bool hasVersion1Run,
        CountCorrections corrections
    )
    {
        ScanAnswers.Assign(history, hasVersion1Run);
        var fold = new PassageFold();
        var recount = new Recount(history, corrections);
        var isRevoked = false;
        var converted =
            new List<(LoggedScan Scan, AdmissionState State, ScanCounts Counts, ConflictChange? Conflicts)>();
        foreach (var scan in history)
        {
            var conflicts = fold.Apply(scan);
            var counts = recount.Count(scan, fold.Counts);

            // Retention may have deleted the row of the revocation.
            isRevoked |=
                scan is { Type: ScanType.Revocation, Outcome: ScanOutcome.Revoked }
                || (scan == history[^1] && scan.ReadVisit().Revoked);
            if (scan.IsOld)
            {
                converted.Add((scan, new AdmissionState(fold.Zones, isRevoked ? true : null), counts, conflicts));
            }
        }

        return converted.Select(row =>
            new object?[]
            {
                row.Scan.Id,
                row.Scan.Related,
                LoggedScan.MainZone,
                (int?)row.Scan.Answer,
                fold.Contains(row.Scan) ? (int)row.Scan.Type : null,
                ScanJson.Write(GetTerms(row.Scan)),
                ScanJson.Write(row.State),
                ScanJson.Write(row.Counts.ToChange()),
                ScanJson.Write(row.Conflicts),
                null,
            }
        );
    }

    private static EntryTerms? GetTerms(LoggedScan scan) =>
        scan.Answer == ScanAnswer.Admitted ? new(Policy: 0, scan.DayEnd, scan.Objection) : null;
}
