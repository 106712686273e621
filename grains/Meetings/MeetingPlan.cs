namespace Actors.Meetings;

/// <summary>What a meeting's metadata say to its people: <c>start</c>, <c>duration</c>, <c>place</c>, <c>prepare</c> (protocols/meetings.md).</summary>
/// <param name="Prepare">What to have at hand, at most 50 texts.</param>
internal sealed record MeetingPlan(
    DateTimeOffset? Start,
    double? Minutes,
    string? Place,
    ImmutableArray<string> Prepare
)
{
    private const int MaxTexts = 50;

    /// <summary>Reads it; what is not written as it should be is not there.</summary>
    public static MeetingPlan Of(string metadata, TimeZoneInfo zone)
    {
        using var document = JsonDocument.Parse(metadata);
        var root = document.RootElement;
        var place = Texts(root, "place");
        return new MeetingPlan(
            Time(root, zone),
            Number(root, "duration"),
            place.IsEmpty ? null : place[0],
            Texts(root, "prepare")
        );
    }

    private static DateTimeOffset? Time(JsonElement metadata, TimeZoneInfo zone) =>
        metadata.TryGetProperty("start", out var value)
        && value.ValueKind is JsonValueKind.String
        && Times.TryParse(value.GetString(), zone, out var time, "yyyy-MM-dd HH:mm:ss K")
            ? time
            : null;

    private static double? Number(JsonElement metadata, string name) =>
        metadata.TryGetProperty(name, out var value)
        && double.TryParse(
            value.ToString(),
            NumberStyles.AllowDecimalPoint,
            CultureInfo.InvariantCulture,
            out var number
        )
        && number is > 0 and < 100_000
            ? number
            : null;

    private static ImmutableArray<string> Texts(JsonElement metadata, string name) =>
        metadata.TryGetProperty(name, out var value)
            ? value.ValueKind switch
            {
                JsonValueKind.String or JsonValueKind.Number => [value.ToString()],
                JsonValueKind.Array =>
                [
                    .. value
                        .EnumerateArray()
                        .Where(item => item.ValueKind is JsonValueKind.String)
                        .Select(item => item.GetString()!)
                        .Take(MaxTexts),
                ],
                _ => [],
            }
            : [];
}
