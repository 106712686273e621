using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>The settings of a reader. This record is also the reader grain's stored state.</summary>
/// <param name="Campaign">The campaign's slug. An existing reader cannot move to another campaign.</param>
/// <param name="Name">The name shown to other readers, 1 to 200 characters.</param>
/// <param name="ReadableMetadata">The metadata keys that the reader may read, at most 64.</param>
/// <param name="Tally">Whether the reader may record scans. If false, the reader can only verify certificates.</param>
/// <param name="OfflineRoster">Whether the reader may download certificate data in advance for offline use.</param>
/// <param name="ValidityStart">The inclusive start of the validity period, or null for no limit.</param>
/// <param name="ValidityEnd">The exclusive end of the validity period, or null for no limit.</param>
/// <param name="Gate">The name of the reader's gate, 1 to 100 characters, or null.</param>
/// <param name="Id">The reader's UUID, which is also its credential. Set by the grain.</param>
/// <param name="FollowsCampaign">
/// Whether the reader inherits its permissions from the campaign's <see cref="DoorSettings"/> instead of using its own.
/// </param>
/// <param name="PastDirections">The reader's former direction settings, oldest first. Set by the grain.</param>
/// <param name="CreatedAt">
/// When the reader was created. Its scans cannot be backdated to before this time. Set by the grain.
/// </param>
/// <param name="Zone">
/// The ID of the default zone. Null means the main zone for a new reader, and no change when a reader is saved again.
/// </param>
/// <param name="Supervisor">
/// Whether the reader may override refusals. Null means false for a new reader, and no change when it is saved again.
/// </param>
/// <param name="PastZones">The reader's former zones, oldest first, or null. Set by the grain.</param>
/// <param name="WalkIns">
/// Whether the reader may add walk-ins. Null means false for a new reader, and no change when it is saved again. The
/// grain removes the right from a reader that does not record scans.
/// </param>
/// <param name="ValidityChangedAt">When the validity last changed, or null if it has not. Set by the grain.</param>
/// <param name="Zones">
/// The zones of a reader that serves several. Saving null keeps the stored zones, provided that they include the
/// default zone.
/// </param>
/// <param name="AwaitedDevices">The devices that may still hold scans, oldest first, or null. Set by the grain.</param>
/// <param name="ReopenedAt">
/// When staff created or reopened the reader although its campaign's links had ended, or null. Set by the grain.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-info")]
public sealed record ReaderInfo(
    string Campaign,
    string Name,
    ImmutableArray<string> ReadableMetadata,
    bool Tally,
    bool OfflineRoster,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    string? Gate = null,
    ReaderDirection Direction = ReaderDirection.Entry,
    [property: JsonIgnore] Guid Id = default,
    bool FollowsCampaign = false,
    PastDirection[]? PastDirections = null,
    DateTimeOffset CreatedAt = default,
    string? Zone = null,
    bool? Supervisor = null,
    PastZone[]? PastZones = null,
    bool? WalkIns = null,
    NameSearch NameSearch = NameSearch.OnlyWithRoster,
    DateTimeOffset? ValidityChangedAt = null,
    string[]? Zones = null,
    AwaitedDevice[]? AwaitedDevices = null,
    DateTimeOffset? ReopenedAt = null
)
{
    [JsonIgnore]
    public string ZoneId => Zone ?? Tallying.Zone.MainId;

    [JsonIgnore]
    public IReadOnlyList<string> ZoneIds => Zones ?? [ZoneId];
}
