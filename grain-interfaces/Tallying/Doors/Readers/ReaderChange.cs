namespace Actors.Tallying;

/// <summary>New values for some of the settings in <see cref="ReaderInfo"/>. Null keeps a setting.</summary>
/// <param name="Gate">The name of the gate. Blank text removes it.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.reader-change")]
public sealed record ReaderChange(
    string? Name = null,
    string? Gate = null,
    ReaderDirection? Direction = null,
    string? Zone = null,
    bool? Supervisor = null,
    bool? WalkIns = null,
    bool? Tally = null,
    ValidityLimit? ValidityStart = null,
    ValidityLimit? ValidityEnd = null,
    bool? FollowsCampaign = null,
    string[]? ReadableMetadata = null,
    bool? OfflineRoster = null,
    NameSearch? NameSearch = null,
    string[]? Zones = null
);

/// <summary>The new start or end of a validity period.</summary>
/// <param name="Time">The time, or null to remove the limit.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.validity-limit")]
public sealed record ValidityLimit(DateTimeOffset? Time);
