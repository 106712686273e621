namespace Actors.Tallying.Sources;

/// <summary>A value in pretix's JSON. Reading it never throws: one of another type is read as null or empty.</summary>
/// <remarks>Versions and plug-ins differ, so each reader decides what an unreadable field means.</remarks>
internal readonly record struct PretixValue(JsonElement Json)
{
    /// <summary>More than any barcode, so that a truncated one is not mistaken for a valid one.</summary>
    private const int MaxTextLength = 2 * Barcodes.MaxLength;

    public bool IsMissing => Json.ValueKind is JsonValueKind.Undefined;

    public bool IsMissingOrNull => Json.ValueKind is JsonValueKind.Undefined or JsonValueKind.Null;

    public bool IsTrue => Json.ValueKind is JsonValueKind.True;

    public bool IsFalse => Json.ValueKind is JsonValueKind.False;

    public bool IsArray => Json.ValueKind is JsonValueKind.Array;

    public bool IsObject => Json.ValueKind is JsonValueKind.Object;

    /// <summary>The number of elements of an array.</summary>
    public int Length => IsArray ? Json.GetArrayLength() : 0;

    public IEnumerable<PretixValue> Items => IsArray ? Json.EnumerateArray().Select(item => new PretixValue(item)) : [];

    public string? Text
    {
        get
        {
            var text = PartnerJson.FindString(Json);
            return text is { Length: > MaxTextLength } ? ColumnText.Truncate(text, MaxTextLength) : text;
        }
    }

    /// <summary>A whole number, which may be quoted.</summary>
    public long? Number =>
        Json.ValueKind switch
        {
            JsonValueKind.Number when Json.TryGetInt64(out var number) => number,
            _ when long.TryParse(Text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) => number,
            _ => null,
        };

    /// <summary>A numeric ID, or that of an object which is given in its place.</summary>
    public string? Id => (Number ?? this["id"].Number)?.ToString(CultureInfo.InvariantCulture);

    /// <summary>A time at which something happens. An extreme one is null, because calculations overflow.</summary>
    public DateTimeOffset? Time => TimeLimit is { } time && !EventDays.IsUnlimited(time) ? time : null;

    /// <summary>The start or end of a period, which may be extreme.</summary>
    public DateTimeOffset? TimeLimit =>
        Text is not null && Json.TryGetDateTimeOffset(out var time)
            ? new DateTimeOffset(Math.Max(time.UtcTicks, DateTimeOffset.UnixEpoch.UtcTicks), TimeSpan.Zero)
            : null;

    public PretixValue this[string name] =>
        IsObject && Json.TryGetProperty(name, out var member) ? new(member) : default;

    /// <summary>Reads a name, which can have a member for each language, such as "fr" or "de-informal".</summary>
    public string Translate(string language)
    {
        if (!IsObject)
        {
            return ColumnText.Truncate(Text ?? "");
        }

        var best = Json.EnumerateObject()
            .Select(member => (member.Name, new PretixValue(member.Value).Text))
            .Where(member => !string.IsNullOrWhiteSpace(member.Text))
            .DefaultIfEmpty((Name: "", Text: ""))
            .MaxBy(member => (member.Name.StartsWith(language, StringComparison.Ordinal), member.Name == "en"));
        return ColumnText.Truncate(best.Text!);
    }
}
