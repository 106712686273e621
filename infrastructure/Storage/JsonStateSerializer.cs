using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using Orleans.Storage;

namespace Actors.Storage;

/// <summary>
/// Serializes grain state as human-readable JSON. A renamed property must keep its stored name with
/// <see cref="JsonPropertyNameAttribute"/>.
/// </summary>
public sealed class JsonStateSerializer : IGrainStorageSerializer
{
    private static readonly JsonSerializerOptions s_jsonOptions = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        IgnoreReadOnlyProperties = true,
        Converters = { new JsonStringEnumConverter() },
    };

    public BinaryData Serialize<T>(T? input) => new(JsonSerializer.SerializeToUtf8Bytes(input, s_jsonOptions));

    public T Deserialize<T>(BinaryData input) => input.ToObjectFromJson<T>(s_jsonOptions)!;
}
