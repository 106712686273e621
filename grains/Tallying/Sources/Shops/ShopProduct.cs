namespace Actors.Tallying.Sources;

/// <summary>Something that a shop sells. A product is listed once by itself, and once for each variation.</summary>
/// <param name="Name">For a variation, it includes the product's name.</param>
/// <param name="IsAdmission">False for merchandise and the like.</param>
/// <param name="Note">The text for the door, an empty string for a warning without a text, or null.</param>
public sealed record ShopProduct(
    string Id,
    string? VariationId,
    string Name,
    bool IsAdmission = true,
    string? Note = null
);
