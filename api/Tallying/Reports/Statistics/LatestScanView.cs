namespace Actors.Api.Tallying.Reports;

/// <summary>One of a campaign's latest scans.</summary>
/// <param name="Id">The ID of the event in the scan log.</param>
/// <param name="Name">The attendee's name, or null if the scanned code is not a ticket of this campaign.</param>
/// <param name="IsErased">Whether the attendee's personal data has been erased.</param>
/// <param name="Answer">What the door said, such as <c>admitted</c> or <c>wrong-type</c>.</param>
/// <param name="ReaderName">The name of the reader, or an empty string for a staff action.</param>
/// <param name="IsUndone">Whether the check-in or check-out has been undone or voided.</param>
public sealed record LatestScanView(
    Guid Id,
    Guid CertificateId,
    string? Name,
    bool IsErased,
    string Answer,
    string ReaderName,
    DateTimeOffset Time,
    bool IsUndone
)
{
    internal static LatestScanView From(LatestScan scan) =>
        new(
            scan.EventId,
            scan.Certificate,
            scan.Name,
            scan.IsErased,
            WireNames.Format(scan.Answer),
            scan.ReaderName,
            scan.Time,
            scan.IsUndone
        );
}
