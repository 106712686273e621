namespace Actors.Tallying;

/// <summary>A campaign's settings and public keys. It contains no secrets.</summary>
/// <param name="Keys">The public signing keys, oldest first. There are at most 16.</param>
/// <param name="Capacity">The maximum number of attendees inside, or null for no limit.</param>
/// <param name="Doors">The settings that all of the campaign's readers share, or null if none were set.</param>
/// <param name="Lifecycle">Set only by <see cref="ICampaignGrain.GetAsync"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.campaign-info")]
public sealed record CampaignInfo(
    string Slug,
    string Name,
    ImmutableArray<SigningKeyInfo> Keys,
    int? Capacity = null,
    DoorSettings? Doors = null,
    CampaignLifecycle? Lifecycle = null
);
