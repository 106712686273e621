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

    public static string Format(DateOnly day) => day.ToString(DayFormat, CultureInfo.InvariantCulture);
}

/// <summary>A session with its places.</summary>
public sealed record SessionChoice(EventSession Session, SignUpPlaces Places)
{
    /// <summary>The places that the form's ticket types can get together, or null if there is no limit.</summary>
    public int? Free =>
        Places.Types.IsEmpty || Places.Types.Any(type => type.Free is null)
            ? Places.Total.Free
            : Math.Min(Places.Total.Free ?? int.MaxValue, Places.Types.Sum(type => type.Free ?? 0));

    public bool CanBeChosen => Free != 0 || Places.CanWait;
}
