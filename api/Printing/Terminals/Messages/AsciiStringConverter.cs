using System.Text.Json.Serialization;

namespace Actors.Api.Printing;

/// <summary>Escapes non-ASCII and HTML characters, as kiosks have always received them. SignalR does not.</summary>
internal sealed class AsciiStringConverter : JsonConverter<string>
{
    public override string? Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
        reader.GetString();

    public override void Write(Utf8JsonWriter writer, string value, JsonSerializerOptions options) =>
        writer.WriteRawValue(JsonSerializer.SerializeToUtf8Bytes(value));
}
