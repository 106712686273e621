namespace Actors.Printing;

/// <summary>A member of the list, who may be past the last day.</summary>
public sealed record ListedMember(
    long Id,
    string Surname,
    string? UnionNumber,
    string? StudentNumber,
    DateOnly? LastDay
)
{
    public PrintOwner Owner => new(Id, Surname, UnionNumber, StudentNumber);

    public bool HasEnded(DateTimeOffset now, TimeZoneInfo zone) =>
        LastDay < DateOnly.FromDateTime(zone.ToLocalTime(now));
}
