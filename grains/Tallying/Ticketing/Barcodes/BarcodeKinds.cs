namespace Actors.Tallying.Ticketing;

/// <summary>Whether a campaign has barcodes, and whether one of them is guessable.</summary>
/// <param name="HasShop">Whether it follows a shop, which can sell a ticket with a barcode at any moment.</param>
public sealed record BarcodeKinds(bool HasAny, bool HasGuessable, bool HasShop = false);
