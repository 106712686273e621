namespace Actors.Tallying;

/// <summary>
/// An uploaded scan, after its time has been corrected and it has been checked against the reader's direction.
/// </summary>
/// <param name="RejectionReason">For a refused scan, the reason why it was rejected.</param>
internal sealed record ReceivedScan(Guid Certificate, Scan Scan, ScanOutcome RejectionReason)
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
        var scan = new Scan(
            report.EventId,
            reader.Id,
            reader.Name,
            reader.Campaign,
            TimeCorrection.TruncateToMicroseconds(
                TimeCorrection.CorrectScanTime(report.ReaderTime, offset, now, notBefore)
            ),
            report.Type,
            report.RelatedEventId,
            TimeCorrection.TruncateToMicroseconds(report.ReaderTime),
            offset,
            now,
            notBefore,
            report.Offline,
            reader.Gate,
            EntryOnly: reader.Direction == ReaderDirection.Entry
        );
        return DirectionRules.AllowsScan(reader, scan.Type, scan.Time)
            ? new(report.CertificateId, scan, report.Problem)
            : new(
                report.CertificateId,
                scan with
                {
                    Type = TallyEventType.Refused,
                },
                DirectionRules.WrongDirectionOutcome
            );
    }
}
