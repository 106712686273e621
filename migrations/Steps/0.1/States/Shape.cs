namespace Actors.Migrations.FirstFormat;

/// <summary>Describes a stored type, and reads its values as the JSON of 0.1's grain state.</summary>
/// <remarks>Both of the first format's encodings left out default values, which 0.1 needs.</remarks>
internal sealed class Shape(
    Func<TaggedField, JsonNode> fromTagged,
    Func<JsonNode?> createDefault,
    Func<JsonNode, JsonNode>? fromJson = null
)
{
    public static Shape Flag { get; } = new(field => field.ReadBoolean(), () => false);

    public static Shape Number { get; } = new(field => field.ReadNumber(), () => 0L, json => (long)json);

    public static Shape Text { get; } = new(field => field.ReadText(), () => "");

    public static Shape Uuid { get; } = new(field => field.ReadUuid(), () => Guid.Empty);

    public static Shape Time { get; } = new(field => field.ReadTime(), () => DateTimeOffset.MinValue);

    public static Shape Duration { get; } = new(field => $"{new TimeSpan(field.ReadNumber()):c}", () => "00:00:00");

    /// <summary>A <c>byte[]</c>.</summary>
    public static Shape Base64 { get; } = new(field => Convert.ToBase64String(field.ReadBytes().Span), () => "");

    /// <summary>An <c>ImmutableArray&lt;byte&gt;</c>, which JSON has as an array of numbers.</summary>
    public static Shape Bytes { get; } =
        new(
            field => new JsonArray([.. field.ReadBytes().ToArray().Select(octet => (JsonNode)octet)]),
            () => new JsonArray()
        );

    public Shape OrNull => new(fromTagged, () => null, fromJson);

    /// <param name="names">The enum's members, in the order of their numbers from 0.</param>
    public static Shape OneOf(params string[] names)
    {
        return new(field => GetName(field.ReadNumber()), () => names[0], json => GetName((long)json));

        JsonNode GetName(long number) =>
            number >= 0 && number < names.Length
                ? names[number]
                : throw new InvalidDataException($"A stored grain state is damaged: {number} is no known enum value.");
    }

    public static Shape ListOf(Shape element) =>
        new(
            field => new JsonArray([.. field.ReadFields().Select(item => element.Read(item))]),
            () => new JsonArray(),
            json => new JsonArray([.. json.AsArray().Select(element.Read)])
        );

    /// <param name="members">In the order of their field IDs, which started at 0 and had no gaps.</param>
    public static Shape Record(params (string Name, Shape Shape)[] members)
    {
        return new(
            field => FromFields(field.ReadFields()),
            () => FromFields([]),
            json => Create(index => members[index].Shape.Read(json[members[index].Name]))
        );

        JsonObject FromFields(List<TaggedField> fields)
        {
            var byId = new TaggedField?[members.Length];
            foreach (var field in fields.Where(field => field.Id < (ulong)members.Length))
            {
                byId[field.Id] = field;
            }

            return Create(index => members[index].Shape.Read(byId[index]));
        }

        JsonObject Create(Func<int, JsonNode?> readMember) =>
            new(members.Select((member, index) => KeyValuePair.Create(member.Name, readMember(index))));
    }

    /// <summary>Reads a record that is a grain's whole state, as either engine stored it.</summary>
    /// <exception cref="InvalidDataException">The state is damaged.</exception>
    public JsonObject ReadState(byte[] payload)
    {
        var state = OrleansJson.IsUsedBy(payload)
            ? Read(OrleansJson.Parse(payload))
            : Read(TaggedField.FromMessage(payload));
        return state!.AsObject();
    }

    private JsonNode? Read(TaggedField? field) => field is { } present ? fromTagged(present) : createDefault();

    private JsonNode? Read(JsonNode? json) =>
        json is null ? createDefault() : fromJson?.Invoke(json) ?? json.DeepClone();
}
