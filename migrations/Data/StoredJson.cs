using System.Text.Encodings.Web;

namespace Actors.Migrations;

/// <summary>Writes JSON as every release has: compact, and without escaping letters.</summary>
internal static class StoredJson
{
    private static readonly JsonSerializerOptions s_options = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static string ToText(this JsonNode json) => json.ToJsonString(s_options);

    public static byte[] ToBytes(this JsonNode json) => JsonSerializer.SerializeToUtf8Bytes(json, s_options);
}
