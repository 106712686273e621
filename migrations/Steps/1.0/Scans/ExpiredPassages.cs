namespace Actors.Migrations.Scans;

/// <summary>
/// Gives a row again to each entry and exit that only a check-in state remembers. The retention of 0.1 kept nothing but
/// a certificate's newest row, whereas later releases derive from the rows whether a ticket was used.
/// </summary>
/// <remarks>The rows have the format of 0.1, and positions that the counts and the webhooks have passed.</remarks>
[Step("1.0", "111-expired-passages")]
internal sealed class ExpiredPassages : IStep
{
    private const string Columns = """
        campaign, id, certificate, number, event_id, type, reader, reader_name, offline, reader_time, clock_offset,
        received_at, time, outcome, first, zone
        """;

    private readonly HashSet<(string Campaign, long Position)> _assigned = [];

    public void Run(StoredData data)
    {
        var rows = data.Stream(
            $"""
            SELECT {LoggedScan.Columns} FROM tally_event e
            WHERE number IS NOT NULL AND certificate IN (
              SELECT certificate FROM tally_event
              WHERE number IS NOT NULL AND certificate IN ({LoggedScan.OldCertificatesSql})
              GROUP BY certificate HAVING max(number) > count(*))
            ORDER BY certificate, number
            """
        );
        data.Insert(
            "tally_event",
            Columns,
            LoggedScan.GroupByCertificate(rows).SelectMany(history => CreateRows(data, history))
        );
    }

    private static IEnumerable<(FirstScan Scan, FirstScan Entry)> ListPassages(OldVisit visit)
    {
        foreach (var stay in visit.Closed ?? [])
        {
            yield return (stay.First, stay.First);

            // The state does not say which reader scanned the exit.
            yield return (new FirstScan(stay.ClosedBy, Guid.Empty, "", stay.ClosedAt), stay.First);
        }

        if (visit.First is { } entry)
        {
            yield return (entry, entry);
        }
    }

    private IEnumerable<object?[]> CreateRows(StoredData data, List<LoggedScan> history)
    {
        var newest = history.FindLast(scan => scan.IsOld)!;
        var known = history.Select(scan => scan.Id).ToHashSet();
        var missing = ListPassages(newest.ReadVisit()).Where(passage => !known.Contains(passage.Scan.EventId)).ToList();
        if (missing.Count == 0 || FindCampaign(data, newest.Certificate) is not { } campaign)
        {
            yield break;
        }

        var freeNumbers = Enumerable.Range(1, newest.Number).Except(history.Select(scan => scan.Number));
        var position = history[0].Position;
        foreach (var ((scan, entry), number) in missing.Zip(freeNumbers).Reverse())
        {
            var isEntry = scan == entry;
            position = AssignPosition(data, campaign, scan.Time, below: position);
            yield return
            [
                campaign,
                position,
                newest.Certificate,
                number,
                scan.EventId,
                (int)(isEntry ? ScanType.Entry : ScanType.Exit),
                scan.ReaderId,
                scan.ReaderName,
                false,
                scan.Time,
                0L,
                scan.Time,
                scan.Time,
                (int)(isEntry ? ScanOutcome.First : ScanOutcome.Left),
                ScanJson.Write(entry),
                newest.Zone,
            ];
        }
    }

    /// <remarks>A row names the campaign of its reader, which need not be the certificate's.</remarks>
    private static string? FindCampaign(StoredData data, Guid certificate) =>
        data.Scalar<string?>(
            "SELECT campaign FROM tally_certificate WHERE certificate = @certificate",
            new { certificate }
        );

    /// <summary>Returns a free position near a time. Positions are microseconds since the Unix epoch.</summary>
    private long AssignPosition(StoredData data, string campaign, DateTimeOffset time, long below)
    {
        var ofTime = (time - DateTimeOffset.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        var position = ofTime > 0 && ofTime < below ? ofTime : below - 1;
        while (!_assigned.Add((campaign, position)) || IsTaken())
        {
            position--;
        }

        return position;

        bool IsTaken() =>
            data.Scalar<bool>(
                "SELECT EXISTS (SELECT 1 FROM tally_event WHERE campaign = @campaign AND id = @position)",
                new { campaign, position }
            );
    }
}
