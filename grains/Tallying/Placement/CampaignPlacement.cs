namespace Actors.Tallying;

/// <summary>The placement strategy that <see cref="CampaignPlacementDirector"/> implements.</summary>
internal sealed class CampaignPlacement : PlacementStrategy;
