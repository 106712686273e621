namespace Actors.Tallying;

/// <summary>The result of rotating a campaign's signing key.</summary>
[GenerateSerializer, Immutable, Alias("actors.tallying.rotate-key-outcome")]
public sealed record RotateKeyOutcome(RotateKeyStatus Status, CampaignInfo? Campaign);
