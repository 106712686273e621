namespace Actors.Tallying.Ticketing;

/// <summary>The placement strategy that <see cref="CampaignPlacementDirector"/> implements.</summary>
internal sealed class CampaignPlacement : PlacementStrategy;
