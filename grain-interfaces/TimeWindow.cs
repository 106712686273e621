namespace Actors;

/// <summary>A period of time that includes its start and excludes its end.</summary>
[GenerateSerializer, Immutable, Alias("actors.time-window")]
public sealed record TimeWindow(DateTimeOffset From, DateTimeOffset Until)
{
    public bool Contains(DateTimeOffset time) => From <= time && time < Until;
}
