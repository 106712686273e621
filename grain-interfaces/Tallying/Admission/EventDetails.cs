namespace Actors.Tallying;

/// <summary>When and where an event takes place. The dates define its days, but do not restrict entry.</summary>
/// <param name="TimeZone">An IANA time zone ID, such as <c>Europe/Paris</c>.</param>
/// <param name="StartDate">The first day, or null if it has not been set.</param>
/// <param name="EndDate">The last day, or null if it has not been set.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-details")]
public sealed record EventDetails(
    string TimeZone,
    DateOnly? StartDate = null,
    DateOnly? EndDate = null,
    string? Place = null
);
