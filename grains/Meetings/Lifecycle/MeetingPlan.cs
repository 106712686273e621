namespace Actors.Meetings;

/// <summary>
/// The part of a meeting's metadata that is shown to participants: <c>start</c>, <c>duration</c>, <c>place</c> and
/// <c>prepare</c>. Passerelle's clients send them when they create it (docs/how-to/meetings-api.md).
/// </summary>
/// <param name="DurationMinutes">The planned duration in minutes, or null.</param>
/// <param name="ItemsToPrepare">Up to 50 things that participants should have ready, such as documents.</param>
public sealed record MeetingPlan(
    DateTimeOffset? Start,
    double? DurationMinutes,
    string? Venue,
    ImmutableArray<string> ItemsToPrepare
)
{
    /// <summary>
    /// The last year in which a meeting can start. Later times, such as 9999-12-31, stand for "never".
    /// </summary>
    public const int MaxYear = 2999;

    public const int MaxItemsToPrepare = 50;

    public const int DefaultDurationMinutes = 30;

    /// <summary>Returns the planned duration in minutes, rounded up, or null.</summary>
    public int? GetWholeMinutes() => DurationMinutes is { } minutes ? (int)Math.Ceiling(minutes) : null;

    /// <summary>Parses a meeting's metadata JSON. Malformed values are treated as missing.</summary>
    public static MeetingPlan Parse(string metadata, TimeZoneInfo zone)
    {
        using var document = JsonDocument.Parse(metadata);
        var root = document.RootElement;
        var place = ReadStrings(root, "place");
        return new MeetingPlan(
            ReadStart(root, zone),
            ReadNumber(root, "duration"),
            place.IsEmpty ? null : place[0],
            ReadStrings(root, "prepare")
        );
    }

    /// <summary>
    /// Describes the values of <c>start</c> and <c>duration</c> that will not have the intended effect. They cannot be
    /// rejected, because the contract allows any metadata.
    /// </summary>
    public static IEnumerable<string> FindWarnings(string metadata, TimeZoneInfo zone)
    {
        var plan = Parse(metadata, zone);
        using var document = JsonDocument.Parse(metadata);
        foreach (var member in document.RootElement.EnumerateObject())
        {
            var text = member.Value.ToString();
            var isStart = member.Name.Equals("start", StringComparison.OrdinalIgnoreCase);
            var isDuration = member.Name.Equals("duration", StringComparison.OrdinalIgnoreCase);
            if (text.Length == 0)
            {
                continue;
            }

            if (isStart && (plan.Start is null || Times.IsDateOnly(text)))
            {
                yield return "For the meeting page and invitations, metadata.start must be a date and a time, "
                    + "such as 2027-07-01T10:00:00+02:00.";
            }
            else if (isDuration && plan.DurationMinutes is null)
            {
                yield return "For the meeting page and invitations, metadata.duration must be a number of minutes.";
            }
        }
    }

    /// <summary>
    /// Returns whether the meeting has begun or its time has passed, so that a cancellation would come too late. A
    /// trial of the conference before the start does not count.
    /// </summary>
    public bool HasBegun(DateTimeOffset? lastTimeRunning, DateTimeOffset now) =>
        Start is { } start
            ? lastTimeRunning >= start || now > start.AddMinutes(DurationMinutes ?? DefaultDurationMinutes)
            : lastTimeRunning is not null;

    private static DateTimeOffset? ReadStart(JsonElement metadata, TimeZoneInfo zone) =>
        metadata.TryGetProperty("start", out var value)
        && value.ValueKind is JsonValueKind.String
        && Times.TryParse(value.GetString(), zone, out var time, "yyyy-MM-dd HH:mm:ss K")
        && time is { Year: <= MaxYear }
            ? time
            : null;

    private static double? ReadNumber(JsonElement metadata, string name) =>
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

    private static ImmutableArray<string> ReadStrings(JsonElement metadata, string name)
    {
        if (!metadata.TryGetProperty(name, out var value))
        {
            return [];
        }

        return value.ValueKind switch
        {
            JsonValueKind.String or JsonValueKind.Number => [value.ToString()],
            JsonValueKind.Array =>
            [
                .. value
                    .EnumerateArray()
                    .Where(item => item.ValueKind is JsonValueKind.String)
                    .Select(item => item.GetString()!)
                    .Take(MaxItemsToPrepare),
            ],
            _ => [],
        };
    }
}
