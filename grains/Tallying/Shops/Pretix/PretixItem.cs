namespace Actors.Tallying;

/// <summary>A product in pretix.</summary>
internal sealed record PretixItem(
    long Id,
    JsonElement Name,
    PretixItem.Variation[] Variations,
    bool Admission = true,
    bool CheckinAttention = false,
    string? CheckinText = null
)
{
    public IEnumerable<ShopProduct> ToProducts(string language)
    {
        var name = PretixJson.Translate(Name, language);
        yield return new($"{Id}", null, name, Admission, PretixJson.ToNote(CheckinAttention, CheckinText));
        foreach (var variation in Variations.OfType<Variation>())
        {
            var fullName = $"{name} – {PretixJson.Translate(variation.Value, language)}";
            var needsAttention = CheckinAttention || variation.CheckinAttention;
            var note = PretixJson.ToNote(needsAttention, CheckinText, variation.CheckinText);
            yield return new($"{Id}", $"{variation.Id}", fullName, Admission, note);
        }
    }

    /// <summary>A variant of the product, such as a reduced price.</summary>
    internal sealed record Variation(
        long Id,
        JsonElement Value,
        bool CheckinAttention = false,
        string? CheckinText = null
    );
}
