using System.Text.Json.Serialization;

namespace Actors.Storage;

/// <summary>A JSON file that lists erasures, so that they outlive the database. Only its owner can read it.</summary>
public sealed class ErasureFile(string path)
{
    /// <summary>The name of the list that Actors keeps in the data folder of the embedded database.</summary>
    public const string DefaultName = "erasures.json";

    private static readonly JsonSerializerOptions s_json = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    internal bool Exists => File.Exists(path);

    public static string Serialize(IReadOnlyList<KnownErasure> erasures) =>
        JsonSerializer.Serialize(new Content([.. erasures]), s_json);

    /// <summary>Returns the erasures, or none if the file does not exist.</summary>
    /// <exception cref="InvalidDataException">The file is not a list of erasures.</exception>
    public IReadOnlyList<KnownErasure> Read()
    {
        if (!File.Exists(path) && !InheritedFile.IsNamedBy(path))
        {
            return [];
        }

        var invalid = $"The file {path} is damaged or is not a list of erasures.";
        try
        {
            using var file = InheritedFile.OpenRead(path);
            var content = JsonSerializer.Deserialize<Content>(file, s_json);
            if (content is null || !Array.TrueForAll(content.Erasures, IsValid))
            {
                throw new InvalidDataException(invalid);
            }

            return content.Erasures;
        }
        catch (JsonException exception)
        {
            throw new InvalidDataException(invalid, exception);
        }
    }

    /// <summary>Returns the erasures, or none if the file is missing or damaged.</summary>
    public IReadOnlyList<KnownErasure> ReadOrDiscard()
    {
        try
        {
            return Read();
        }
        catch (InvalidDataException)
        {
            return [];
        }
    }

    /// <summary>Replaces the file durably. That is atomic, except for an <see cref="InheritedFile"/>.</summary>
    public void Write(IReadOnlyList<KnownErasure> erasures)
    {
        using var inherited = InheritedFile.TryOpen(path, FileAccess.Write);
        if (inherited is not null)
        {
            inherited.SetLength(0);
            inherited.Write(Encoding.UTF8.GetBytes(Serialize(erasures)));
            inherited.Flush(flushToDisk: true);
            return;
        }

        var temporary = $"{path}.part";
        OwnerOnlyFile.Write(temporary, Serialize(erasures));
        File.Move(temporary, path, overwrite: true);
        FileFlush.FlushFolder(Path.GetDirectoryName(Path.GetFullPath(path))!);
    }

    private static bool IsValid(KnownErasure? erasure) =>
        erasure is { Kind.Length: > 0 and <= ColumnText.MaxLength, Fingerprint.Length: 2 * SHA256.HashSizeInBytes }
        && erasure.Fingerprint.All(char.IsAsciiHexDigitLower);

    private sealed record Content(KnownErasure[] Erasures);
}
