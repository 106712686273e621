using System.Text.Json.Serialization;

namespace Actors.Api.Tallying.Doors;

/// <summary>The response of <c>get-reader</c>.</summary>
/// <param name="ReadableMetadatas">The metadata keys that the reader may read, separated by commas.</param>
internal sealed record PasserelleReader(
    Guid Uuid,
    string Url,
    string Name,
    [property: JsonPropertyName("readable_metadatas")] string ReadableMetadatas,
    [property: JsonPropertyName("enable_tallying")] bool EnableTallying,
    [property: JsonPropertyName("offline_roster")] bool OfflineRoster,
    string? Gate,
    string Direction,
    [property: JsonPropertyName("validity_start")] string? ValidityStart,
    [property: JsonPropertyName("validity_end")] string? ValidityEnd,
    string Zone,
    bool Supervisor,
    [property: JsonPropertyName("walk_ins")] bool WalkIns
)
{
    public static PasserelleReader From(ReaderInfo reader, string url) =>
        new(
            reader.Id,
            url,
            reader.Name,
            string.Join(',', reader.ReadableMetadata),
            reader.Tally,
            reader.OfflineRoster,
            reader.Gate,
            WireNames.Format(reader.Direction),
            Times.Format(reader.ValidityStart),
            Times.Format(reader.ValidityEnd),
            reader.ZoneId,
            reader.Supervisor is true,
            reader.WalkIns is true
        );
}

/// <summary>The response of <c>save-reader</c>.</summary>
/// <param name="Url">The URL of the reader page. Anyone with this URL can scan.</param>
internal sealed record SavedReader(Guid Uuid, string Url);
