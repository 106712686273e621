using Orleans.Placement;

namespace Actors.Tallying.Ticketing;

/// <summary>Activates a grain on the home silo of its campaign.</summary>
[AttributeUsage(AttributeTargets.Class)]
internal sealed class CampaignPlacementAttribute() : PlacementAttribute(new CampaignPlacement());
