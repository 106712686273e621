using System.Text.Encodings.Web;
using System.Text.Json.Serialization;

namespace Actors.Permits;

/// <summary>
/// Serializes dossiers and reports for storage. The format is JSON, so that properties can be added without a
/// migration.
/// </summary>
internal static class DossierCodec
{
    private static readonly JsonSerializerOptions s_options = new(JsonSerializerDefaults.Web)
    {
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
        // Relaxed escaping is safe because this JSON is never embedded in HTML. It stores an accented letter in two
        // bytes instead of six.
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    public static byte[] Encode<T>(T value) => JsonSerializer.SerializeToUtf8Bytes(value, s_options);

    public static T Decode<T>(ReadOnlySpan<byte> bytes) =>
        JsonSerializer.Deserialize<T>(bytes, s_options)
        ?? throw new InvalidDataException($"The stored {typeof(T).Name} is null.");

    /// <summary>Returns null if the bytes are damaged, so that a search can continue with the other rows.</summary>
    public static T? DecodeOrNull<T>(ReadOnlySpan<byte> bytes)
        where T : class
    {
        try
        {
            return JsonSerializer.Deserialize<T>(bytes, s_options);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Compares two dossiers by content. Record equality would compare their arrays by reference.</summary>
    public static bool AreSame(Dossier one, Dossier other) => Encode(one).AsSpan().SequenceEqual(Encode(other));
}
