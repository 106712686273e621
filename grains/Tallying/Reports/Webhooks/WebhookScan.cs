namespace Actors.Tallying.Reports;

/// <summary>A scan in a webhook event.</summary>
/// <param name="Id">The ID of the scan.</param>
/// <param name="Reader">The reader's name. Its UUID is a credential.</param>
/// <param name="Time">When the ticket was scanned.</param>
public sealed record WebhookScan(Guid Id, string Reader, DateTimeOffset Time)
{
    internal static WebhookScan From(FirstScan scan) => new(scan.EventId, scan.ReaderName, scan.Time);
}
