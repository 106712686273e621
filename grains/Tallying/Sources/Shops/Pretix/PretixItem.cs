namespace Actors.Tallying.Sources;

/// <summary>Reads a product in pretix.</summary>
internal static class PretixItem
{
    /// <summary>Returns the product and its variations, such as a reduced price. Each needs only its ID.</summary>
    public static IEnumerable<ShopProduct> ToProducts(PretixValue item, string language)
    {
        if (item["id"].Id is not { } id)
        {
            yield break;
        }

        var name = item["name"].Translate(language);
        var isAdmission = !item["admission"].IsFalse;
        yield return new(id, null, name, isAdmission, PretixJson.ToNote(item));
        foreach (var variation in item["variations"].Items)
        {
            if (variation["id"].Id is { } variationId)
            {
                var fullName = $"{name} – {variation["value"].Translate(language)}";
                yield return new(id, variationId, fullName, isAdmission, PretixJson.ToNote(item, variation));
            }
        }
    }
}
