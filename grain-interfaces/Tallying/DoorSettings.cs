namespace Actors.Tallying;

/// <summary>
/// The campaign settings that apply to readers: the gate names, and the permissions that no reader can exceed. Each
/// property is null until it is set.
/// </summary>
/// <param name="Gates">The gate names to suggest when a reader is configured.</param>
/// <param name="ReadableMetadata">The metadata keys that readers may read.</param>
/// <param name="OfflineRoster">Whether readers may download certificate data in advance for offline use.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.door-settings")]
public sealed record DoorSettings(string[]? Gates, string[]? ReadableMetadata, bool? OfflineRoster);
