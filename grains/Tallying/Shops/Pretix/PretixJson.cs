namespace Actors.Tallying;

/// <summary>Maps pretix's JSON to records. Parameters without a default are required.</summary>
internal static class PretixJson
{
    private static readonly JsonSerializerOptions s_options = new()
    {
        PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    public static string Write(object value) => JsonSerializer.Serialize(value, s_options);

    /// <summary>Returns an undefined element if the text is not JSON.</summary>
    public static JsonElement Parse(byte[] utf8)
    {
        try
        {
            return JsonElement.Parse(utf8);
        }
        catch (JsonException)
        {
            return default;
        }
    }

    /// <summary>Returns null if the element has another shape.</summary>
    public static T? Read<T>(JsonElement element)
        where T : class
    {
        try
        {
            return element.ValueKind == JsonValueKind.Undefined ? null : element.Deserialize<T>(s_options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    public static T? Read<T>(string json)
        where T : class => Read<T>(Parse(Encoding.UTF8.GetBytes(json)));

    /// <summary>Reads a text that has a member for each language, such as "fr" or "de-informal".</summary>
    public static string Translate(JsonElement text, string language)
    {
        if (text.ValueKind != JsonValueKind.Object)
        {
            return Read<string>(text) ?? "";
        }

        var translations = text.EnumerateObject()
            .OrderByDescending(member => member.Name.StartsWith(language, StringComparison.Ordinal))
            .ThenByDescending(member => member.Name == "en")
            .Select(member => Read<string>(member.Value));
        return translations.FirstOrDefault(translation => !string.IsNullOrWhiteSpace(translation)) ?? "";
    }

    /// <summary>Combines the warning and the texts for the door. See <see cref="ShopProduct.Note"/>.</summary>
    public static string? ToNote(bool needsAttention, params string?[] texts)
    {
        var note = string.Join(' ', texts).Trim();
        return needsAttention || note.Length > 0 ? note : null;
    }
}
