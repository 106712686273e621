namespace Actors.Migrations.FirstFormat;

/// <summary>
/// Reads the grain state of the first format's optional build on Microsoft Orleans, which used Orleans' default
/// serializer: Json.NET with type names and object references.
/// </summary>
internal sealed class OrleansJson
{
    private readonly Dictionary<string, JsonNode?> _objects = new(StringComparer.Ordinal);

    private OrleansJson() { }

    /// <summary>In the tagged encoding, an opening brace would be the tag of field 30, which no state had.</summary>
    public static bool IsUsedBy(byte[] payload) => payload is [(byte)'{', ..];

    /// <summary>Returns plain JSON, without type names and with a copy in the place of each reference.</summary>
    public static JsonNode? Parse(byte[] payload) => new OrleansJson().Unwrap(JsonNode.Parse(payload));

    private JsonNode? Unwrap(JsonNode? node) =>
        node switch
        {
            JsonArray items => new JsonArray([.. items.Select(Unwrap)]),
            JsonObject members when members["$ref"] is { } reference => _objects[$"{reference}"]?.DeepClone(),
            JsonObject members => UnwrapObject(members),
            _ => node?.DeepClone(),
        };

    private JsonNode? UnwrapObject(JsonObject members)
    {
        var plain = (members["$values"] ?? members["$value"]) is { } wrapped
            ? Unwrap(wrapped)
            : new JsonObject(
                from member in members
                where !member.Key.StartsWith('$')
                select KeyValuePair.Create(member.Key, Unwrap(member.Value))
            );
        if (members["$id"] is { } id)
        {
            _objects[$"{id}"] = plain;
        }

        return plain;
    }
}
