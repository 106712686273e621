namespace Actors.Tallying;

/// <summary>
/// Parses the columns <c>data</c> and <c>metadata</c> of <c>tally_certificate</c> without the serializer, because a
/// snapshot reads them for every certificate of a campaign.
/// </summary>
internal static class TextPairColumn
{
    /// <param name="json">An array of objects with the properties <c>key</c> and <c>value</c>.</param>
    public static ImmutableArray<TextPair> Parse(string json)
    {
        var pairs = ImmutableArray.CreateBuilder<TextPair>(initialCapacity: 2);
        var reader = new Utf8JsonReader(Encoding.UTF8.GetBytes(json));
        var key = "";
        var value = "";
        while (reader.Read())
        {
            if (reader.TokenType == JsonTokenType.EndObject)
            {
                pairs.Add(new TextPair(key, value));
                key = "";
                value = "";
            }
            else if (reader.TokenType == JsonTokenType.PropertyName && reader.ValueTextEquals("key"u8))
            {
                reader.Read();
                key = reader.GetString() ?? "";
            }
            else if (reader.TokenType == JsonTokenType.String)
            {
                value = reader.GetString()!;
            }
        }

        return pairs.DrainToImmutable();
    }
}
