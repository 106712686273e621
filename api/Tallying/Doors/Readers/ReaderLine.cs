namespace Actors.Api.Tallying.Doors;

/// <summary>A reader's settings and activity.</summary>
/// <param name="Id">The reader's public ID, which is not a credential.</param>
/// <param name="Status">
/// <c>unused</c>, <c>online</c>, <c>offline</c>, <c>early</c> (not valid yet), <c>ended</c> (expired) or
/// <c>verifying</c> (may verify certificates but not record scans).
/// </param>
/// <param name="Unsent">How many scans the phone had yet to upload when it was last online, or null if unknown.</param>
/// <param name="Entries">The number of this reader's scans that checked an attendee in.</param>
/// <param name="Scans">The number of this reader's entry scans, including duplicates and rejected ones.</param>
/// <param name="Zone">The ID of the reader's default zone.</param>
/// <param name="Zones">The IDs of all zones in which the reader may scan.</param>
/// <param name="Supervisor">Whether the reader may override refusals.</param>
/// <param name="WalkIns">Whether the reader may add walk-ins.</param>
/// <param name="Tally">Whether the reader records scans. Otherwise it only verifies certificates.</param>
/// <param name="FollowsCampaign">Whether the reader has the campaign's permissions instead of its own.</param>
/// <param name="ReadableMetadata">The metadata keys that the reader may read, within the campaign's limit.</param>
/// <param name="OfflineRoster">Whether the reader may download all names, within the campaign's limit.</param>
/// <param name="SpeedWarningAt">
/// When the reader last scanned faster than people can walk, or null. It is cleared after 24 hours, by voiding the
/// reader's scans, or by dismissing the warning.
/// </param>
/// <param name="NameSearch"><c>none</c>, <c>online</c> or <c>offline</c>, within the campaign's limit.</param>
/// <param name="LinkEnd">
/// When the link ends or has ended by itself, as the event's dates and scans stand now. Null if the reader has a
/// <c>validityEnd</c>, or if the event has no end and is not archived.
/// </param>
public sealed record ReaderLine(
    Guid Id,
    string Name,
    string? Gate,
    string Direction,
    string Status,
    DateTimeOffset? LastSeen,
    int? Unsent,
    long Scans,
    long Entries,
    DateTimeOffset? LastScan,
    string Zone,
    IReadOnlyList<string> Zones,
    bool Supervisor,
    bool WalkIns,
    bool Tally,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    bool FollowsCampaign,
    IReadOnlyList<string> ReadableMetadata,
    bool OfflineRoster,
    DateTimeOffset? SpeedWarningAt = null,
    string NameSearch = "none",
    DateTimeOffset? LinkEnd = null
)
{
    /// <inheritdoc cref="ReaderInfo.AwaitedDevices"/>
    internal IReadOnlyList<AwaitedDevice> AwaitedDevices { get; init; } = [];

    /// <summary>Whether staff or its own validity ended the reader. It then cannot even upload earlier scans.</summary>
    internal bool IsClosed => Status is "ended" && LinkEnd is null;

    /// <summary>Returns whether the phone may have scans of an event that it has yet to upload.</summary>
    internal bool MayHoldScans(TimeWindow eventSpan, DateTimeOffset now) =>
        Status switch
        {
            "online" or "ended" => Unsent > 0,
            "offline" => Unsent > 0 || (now >= eventSpan.From && !(LastSeen >= eventSpan.Until)),
            _ => false,
        };
}
