namespace Actors.Tallying.Doors;

/// <summary>
/// An uploaded scan, after its time has been corrected and it has been checked against the reader's direction.
/// </summary>
/// <param name="Loss">The loss that a resent scan can be part of, or null if it counts as a new scan.</param>
internal sealed record ReceivedScan(Guid Certificate, Scan Scan, PossibleLoss? Loss = null)
{
    /// <summary>
    /// Identifies the scan within a batch. The certificate is included because a faulty page may reuse an event ID.
    /// </summary>
    public (Guid Event, Guid Certificate) Key => (Scan.EventId, Certificate);

    public static ReceivedScan Create(
        ReaderInfo reader,
        ScanReport report,
        DateTimeOffset now,
        TimeSpan offset,
        DateTimeOffset? notBefore
    )
    {
        var time = TimeCorrection.TruncateToMicroseconds(
            TimeCorrection.CorrectScanTime(report.ReaderTime, offset, now, notBefore)
        );
        var scan = new Scan(
            report.EventId,
            reader.Id,
            reader.Name,
            reader.Campaign,
            time,
            report.Type,
            report.RelatedEventId,
            TimeCorrection.TruncateToMicroseconds(report.ReaderTime),
            offset,
            now,
            notBefore,
            report.Offline,
            reader.Gate,
            EntryOnly: reader.Direction == ReaderDirection.Entry,
            ReaderZones.GetScanZone(reader, report, time, notBefore),
            GetAnswer(report),
            reader.Supervisor is true && report.Type == TallyEventType.Seen ? report.Override : null
        );

        // A question takes effect now, so it must not benefit from a direction that the reader no longer has.
        var mayAsk = DirectionRules.AllowsScan(reader, scan.Type, now);
        if (!mayAsk && scan.Answer is null)
        {
            scan = scan with { Answer = DoorAnswers.GetAccepting(scan.Type) };
        }

        if (!DirectionRules.AllowsScan(reader, scan.Type, scan.Time) || (!mayAsk && scan.Answer == ScanAnswer.Ask))
        {
            scan = scan with { Type = TallyEventType.Refused, Answer = ScanAnswer.Direction };
        }
        else if (scan is { Type: TallyEventType.Seen, Answer: not (null or ScanAnswer.Ask or ScanAnswer.Admitted) })
        {
            scan = scan with { Type = TallyEventType.Refused };
        }

        return new ReceivedScan(report.CertificateId, scan);
    }

    private static ScanAnswer? GetAnswer(ScanReport report) =>
        report.Type switch
        {
            TallyEventType.Seen or TallyEventType.Exit or TallyEventType.Refused => report.Answer,
            _ => null,
        };
}
