namespace Actors.Tallying.Sources;

/// <summary>Writes and parses JSON in pretix's conventions.</summary>
internal static class PretixJson
{
    /// <summary>Enough for <see cref="PretixPage.MaxTickets"/> tickets that have been scanned.</summary>
    public const int MaxTokens = 1_500_000;

    public static JsonSerializerOptions Options { get; } =
        new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public static string Write(object value) => JsonSerializer.Serialize(value, Options);

    /// <summary>Returns a missing value if the text is not JSON.</summary>
    public static PretixValue Parse(string text) =>
        new(PartnerJson.Parse(Encoding.UTF8.GetBytes(text), MaxTokens).Root);

    /// <summary>Combines the warnings and the texts for the door. See <see cref="ShopProduct.Note"/>.</summary>
    /// <param name="sources">An order, or a product and its variation.</param>
    public static string? ToNote(params PretixValue[] sources)
    {
        var note = string.Join(' ', sources.Select(source => source["checkin_text"].Text)).Trim();
        var needsAttention = Array.Exists(sources, source => source["checkin_attention"].IsTrue);
        return needsAttention || note.Length > 0 ? ColumnText.Truncate(note) : null;
    }
}
