namespace Actors.Tallying;

/// <summary>One date or time slot of an event.</summary>
/// <param name="End">The exclusive end.</param>
/// <param name="Places">The number of places, or null for no limit.</param>
/// <param name="Revision">The number of times that it was moved or called off.</param>
/// <param name="SeriesId">Its <see cref="SessionSeries"/>, or null.</param>
/// <param name="OriginalStart">The start that its series gave it, or null.</param>
/// <param name="IsEdited">Whether its times or places were changed after it was added.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.event-session")]
public sealed record EventSession(
    Guid Id,
    DateTimeOffset Start,
    DateTimeOffset End,
    int? Places = null,
    bool IsCalledOff = false,
    int Revision = 0,
    Guid? SeriesId = null,
    DateTimeOffset? OriginalStart = null,
    bool IsEdited = false
)
{
    public const int MaxPlaces = 1_000_000;
    public const int MaxPerCampaign = 100_000;

    /// <summary>The longest session. It lets a query find the running sessions by their start.</summary>
    public const int MaxDays = 7;

    public const int MinMarginMinutes = 15;
    public const int MaxMarginMinutes = 60;

    /// <summary>Returns when its tickets are valid.</summary>
    /// <remarks>Doors open half its length early, so that short slots still spread the arrivals.</remarks>
    public TimeWindow GetValidity()
    {
        var minutesBefore = Math.Clamp((int)(End - Start).TotalMinutes / 2, MinMarginMinutes, MaxMarginMinutes);
        return new(Start.AddMinutes(-minutesBefore), End.AddMinutes(MinMarginMinutes));
    }
}
