namespace Actors.Tallying.Ticketing;

/// <summary>
/// Parses the columns <c>data</c> and <c>metadata</c> of <c>tally_certificate</c> without the serializer, because a
/// snapshot reads them for every certificate of a campaign.
/// </summary>
internal static class TextPairColumn
{
    /// <param name="json">An array of objects with the properties <c>key</c> and <c>value</c>.</param>
    /// <exception cref="JsonException">The text has another form.</exception>
    public static ImmutableArray<TextPair> Parse(string json)
    {
        var pairs = ImmutableArray.CreateBuilder<TextPair>(initialCapacity: 2);
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(json));
        var key = "";
        var value = "";
        while (reader.Read())
        {
            if (!IsExpected(reader.TokenType, reader.CurrentDepth))
            {
                throw new JsonException("Expected an array of keys and values.");
            }

            if (reader.TokenType == JsonTokenType.EndObject)
            {
                pairs.Add(new TextPair(key, value));
                key = "";
                value = "";
            }
            else if (reader.TokenType == JsonTokenType.PropertyName && reader.ValueTextEquals("key"u8))
            {
                reader.Read();
                key = IsExpected(reader.TokenType, reader.CurrentDepth)
                    ? reader.GetString() ?? ""
                    : throw new JsonException("Expected a text as the key.");
            }
            else if (reader.TokenType == JsonTokenType.String)
            {
                value = reader.GetString()!;
            }
        }

        return pairs.DrainToImmutable();
    }

    private static bool IsExpected(JsonTokenType token, int depth) =>
        depth switch
        {
            0 => token is JsonTokenType.StartArray or JsonTokenType.EndArray,
            1 => token is JsonTokenType.StartObject or JsonTokenType.EndObject,
            _ => token is JsonTokenType.PropertyName or JsonTokenType.String or JsonTokenType.Null,
        };
}
