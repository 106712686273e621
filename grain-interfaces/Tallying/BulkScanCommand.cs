namespace Actors.Tallying;

/// <summary>The command to void a reader's scans, or to check everybody out.</summary>
/// <param name="Id">
/// A random idempotency key. The IDs of the staff events are derived from it. It must stay secret, because a reader
/// that could predict those IDs could use them first.
/// </param>
/// <param name="Reader">The UUID of the reader whose scans to void, or null to check everybody out.</param>
/// <param name="Since">The earliest scan time to void, or null for all scans.</param>
/// <param name="Zone">The zone from which to check everybody out, or null for all zones.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.bulk-scan-command")]
public sealed record BulkScanCommand(Guid Id, string Campaign, Guid? Reader, DateTimeOffset? Since, string? Zone)
{
    /// <summary>Creates the command that undoes a reader's entries and exits, and revokes its walk-ins.</summary>
    public static BulkScanCommand CreateVoid(string campaign, Guid reader, DateTimeOffset? since) =>
        new(Guid.NewGuid(), campaign, reader, since, Zone: null);

    /// <summary>Creates the command that records an exit for each attendee who is inside.</summary>
    public static BulkScanCommand CreateCheckOut(string campaign, string? zone) =>
        new(Guid.NewGuid(), campaign, Reader: null, Since: null, zone);
}
