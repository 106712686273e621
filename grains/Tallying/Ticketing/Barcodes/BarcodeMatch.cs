namespace Actors.Tallying.Ticketing;

/// <summary>The result of looking up a barcode.</summary>
/// <param name="Owner">The certificate that has it, or null.</param>
/// <param name="MayBeInShop">Whether it is unknown, and the campaign follows a shop that may just have sold it.</param>
public sealed record BarcodeMatch(Guid? Owner, bool MayBeInShop);
