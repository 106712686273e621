namespace Actors.Tallying;

/// <summary>The command to void scans, or to check everybody out.</summary>
/// <param name="Id">
/// A random idempotency key. The IDs of the staff events are derived from it. It must stay secret, because a reader
/// that could predict those IDs could use them first.
/// </param>
/// <param name="Reader">The UUID of the reader whose scans to void, or null.</param>
/// <param name="Since">The earliest scan time to void, or null for all scans.</param>
/// <param name="Zone">The zone from which to check everybody out, or null for all zones.</param>
/// <param name="Before">The time before which to void the scans of all readers and staff, or null.</param>
/// <param name="EndsOpenStays">Whether to give an end to the stays that have none, instead of recording exits.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.bulk-scan-command")]
public sealed record BulkScanCommand(
    Guid Id,
    string Campaign,
    Guid? Reader,
    DateTimeOffset? Since,
    string? Zone,
    DateTimeOffset? Before = null,
    bool EndsOpenStays = false
)
{
    /// <summary>Creates the command that undoes a reader's entries and exits, and revokes its walk-ins.</summary>
    public static BulkScanCommand CreateVoid(string campaign, Guid reader, DateTimeOffset? since) =>
        new(Guid.NewGuid(), campaign, reader, since, Zone: null);

    /// <summary>Creates the command that records an exit for each attendee who is inside.</summary>
    public static BulkScanCommand CreateCheckOut(string campaign, string? zone) =>
        new(Guid.NewGuid(), campaign, Reader: null, Since: null, zone);

    /// <summary>Creates the command that undoes all entries and exits before a time. Walk-ins stay valid.</summary>
    public static BulkScanCommand CreateEarlyVoid(string campaign, DateTimeOffset before) =>
        new(Guid.NewGuid(), campaign, Reader: null, Since: null, Zone: null, before);

    /// <summary>Creates the command that applies a new nightly check-out to the attendees who are inside.</summary>
    public static BulkScanCommand CreateEndOfOpenStays(string campaign) =>
        new(Guid.NewGuid(), campaign, Reader: null, Since: null, Zone: null, EndsOpenStays: true);

    /// <summary>Returns whether the command undoes scans, rather than checking attendees out.</summary>
    public bool IsVoid() => Reader is not null || Before is not null;
}
