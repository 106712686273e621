namespace Actors.Api.Tallying.Sources;

/// <summary>The sessions that the public page shows: the next dates, or the slots of one day.</summary>
/// <param name="Day">The day of the slots, or else of the first date.</param>
/// <param name="NextDay">Where the following page starts, or null if this is the last.</param>
/// <param name="IsFirst">Whether the visitor has chosen no day.</param>
public sealed record SessionMenu(
    IReadOnlyList<SessionChoice> Choices,
    DateOnly Day,
    bool HasSlots,
    DateOnly? NextDay,
    bool IsFirst
)
{
    public const string DayFormat = "yyyy-MM-dd";

    /// <summary>Whether it shows sessions, and none of them has a place or a waiting list.</summary>
    public bool IsUnavailable => Choices.Count > 0 && !Choices.Any(choice => choice.CanBeChosen);

    public static string Format(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);
}

/// <summary>A session with its places.</summary>
public sealed record SessionChoice(EventSession Session, SignUpPlaces Places)
{
    /// <summary>The places that the form's ticket types can get together, or null if there is no limit.</summary>
    /// <remarks>
    /// Held places count as free while any is really free. A stranger could otherwise send another person's name and
    /// address, and see from the early end of the hold that this person already has a place.
    /// </remarks>
    public int? Free => Count(places => places.Free) == 0 ? 0 : Count(places => places.Free + places.Held);

    public bool CanBeChosen => Free != 0 || Places.CanWait;

    private int? Count(Func<PlaceCount, int?> getFree) =>
        Places.Types.IsEmpty || Places.Types.Any(type => type.Free is null)
            ? getFree(Places.Total)
            : Math.Min(getFree(Places.Total) ?? int.MaxValue, Places.Types.Sum(type => getFree(type) ?? 0));
}
