namespace Actors.Tallying;

/// <summary>The result of uploading a batch of scans.</summary>
/// <param name="Results">One result per scan, in request order. Empty if the reader is not usable.</param>
/// <param name="Counters">The occupancy counters cached on the reader's silo, or null if not loaded yet.</param>
/// <param name="Events">
/// The campaign's scan events, if <see cref="SyncScans.List"/> asked for them. Otherwise null.
/// </param>
/// <param name="Zone">The ID of the reader's zone. Null means the main zone.</param>
/// <param name="Gateway">The grain ID of the <see cref="IScanGateway"/> on the reader's silo, if it has one.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sync-outcome")]
public sealed record SyncOutcome(
    ReaderStatus Status,
    ImmutableArray<ScanResult> Results,
    CampaignCounters? Counters = null,
    EventPage? Events = null,
    string? Zone = null,
    string? Gateway = null
);
