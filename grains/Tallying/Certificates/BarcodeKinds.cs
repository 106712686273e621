namespace Actors.Tallying;

/// <summary>Whether a campaign has barcodes, and whether one of them is guessable.</summary>
public sealed record BarcodeKinds(bool HasAny, bool HasGuessable);
