using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Ticketing;

/// <summary>
/// Reads a JSON object as key-value pairs. Numbers and booleans are kept as their JSON text, and null is empty text.
/// </summary>
internal sealed class TextPairsConverter : JsonConverter<ImmutableArray<TextPair>>
{
    public override bool HandleNull => true;

    public override ImmutableArray<TextPair> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    )
    {
        var map = JsonElement.ParseValue(ref reader);
        if (map.ValueKind is JsonValueKind.Null)
        {
            return [];
        }

        if (map.ValueKind is not JsonValueKind.Object)
        {
            throw new JsonException(JsonErrors.TextPairsHint.English);
        }

        ImmutableArray<TextPair> pairs =
        [
            .. map.EnumerateObject().Select(property => new TextPair(property.Name, ReadValue(property.Value))),
        ];
        var hasDuplicateKeys = pairs.DistinctBy(pair => pair.Key, StringComparer.Ordinal).Count() != pairs.Length;
        if (hasDuplicateKeys)
        {
            throw new JsonException();
        }

        return pairs;

        static string ReadValue(JsonElement value) =>
            value.ValueKind switch
            {
                JsonValueKind.String => value.GetString()!,
                JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False => value.GetRawText(),
                JsonValueKind.Null => "",
                _ => throw new JsonException(JsonErrors.TextPairsHint.English),
            };
    }

    public override void Write(Utf8JsonWriter writer, ImmutableArray<TextPair> value, JsonSerializerOptions options) =>
        throw new NotSupportedException();
}
