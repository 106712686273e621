using System.Text.Json.Serialization;

namespace Actors.Api.Formats;

/// <summary>Reads a list of names from a JSON array or from a comma-separated string.</summary>
public sealed class NamesConverter : JsonConverter<ImmutableArray<string>>
{
    public override bool HandleNull => true;

    public override ImmutableArray<string> Read(
        ref Utf8JsonReader reader,
        Type typeToConvert,
        JsonSerializerOptions options
    )
    {
        var names = reader.TokenType is JsonTokenType.String or JsonTokenType.Null
            ? (reader.GetString() ?? "").Split(
                ',',
                StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries
            )
            : JsonSerializer.Deserialize<string[]>(ref reader);
        return names!.Contains(null) ? throw new JsonException() : [.. names!.Distinct(StringComparer.Ordinal)];
    }

    public override void Write(Utf8JsonWriter writer, ImmutableArray<string> value, JsonSerializerOptions options) =>
        throw new NotSupportedException();
}
