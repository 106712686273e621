using System.Text.Json.Serialization;

namespace Actors.Tallying;

/// <summary>When and where an event takes place. The dates define its days, but do not restrict entry.</summary>
/// <param name="TimeZone">An IANA time zone ID, such as <c>Europe/Paris</c>.</param>
/// <param name="StartDate">The first day, or null if it has not been set.</param>
/// <param name="EndDate">The last day, or null if it has not been set.</param>
/// <param name="Venue">Where it takes place, or null. It is stored and published as its place.</param>
/// <param name="StartTime">When the event starts, in its time zone, or null if it lasts all day.</param>
/// <param name="EndTime">When it ends, or null if that is not known. Midnight is the end of the last day.</param>
/// <param name="Description">Plain text for attendees, or null.</param>
/// <param name="IsCalledOff">Whether the whole event was called off, which is final.</param>
/// <param name="HasSessions">Whether it has sessions. Its dates then cover them, and it has no times.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-details")]
public sealed record EventDetails(
    string TimeZone,
    DateOnly? StartDate = null,
    DateOnly? EndDate = null,
    [property: JsonPropertyName("Place")] string? Venue = null,
    TimeOnly? StartTime = null,
    TimeOnly? EndTime = null,
    string? Description = null,
    bool IsCalledOff = false,
    bool HasSessions = false
)
{
    /// <summary>Returns only the dates, the times and the time zone.</summary>
    public EventDetails GetSchedule() => new(TimeZone, StartDate, EndDate, Venue: null, StartTime, EndTime);
}
