namespace Actors.Tallying;

/// <summary>
/// The settings that all of a campaign's readers share: gate names and permissions. The permissions are the maximum
/// that any reader can have. A property is null if it has never been set.
/// </summary>
/// <param name="Gates">The gate names to suggest when a reader is configured.</param>
/// <param name="ReadableMetadata">The metadata keys that readers may read.</param>
/// <param name="OfflineRoster">Whether readers may download certificate data in advance for offline use.</param>
/// <param name="OfflineGuessableBarcodes">
/// Whether readers may download the hashes of guessable barcodes. By default, such barcodes are checked online only.
/// </param>
/// <param name="SharesMetadata">
/// Whether the readable metadata is also shown at the desk, searched, and stored on the phones that store names. If
/// null, only the company is.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.door-settings")]
public sealed record DoorSettings(
    string[]? Gates,
    string[]? ReadableMetadata,
    bool? OfflineRoster,
    bool? OfflineGuessableBarcodes = null,
    bool? SharesMetadata = null
);
