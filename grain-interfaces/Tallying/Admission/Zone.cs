namespace Actors.Tallying;

/// <summary>An area of an event with its own entry rules and counts.</summary>
/// <param name="Id">A slug that is unique in the campaign.</param>
/// <param name="Name">The name that people see, or null to show the ID or, for the main zone, a translated name.</param>
/// <param name="Max">The number of entries for <see cref="EntryPolicy.Limited"/>. Otherwise null.</param>
/// <param name="Types">The IDs of the ticket types that may enter, or null to admit every certificate.</param>
/// <param name="Windows">The opening times, or null if the zone is always open. An empty list closes it.</param>
/// <param name="DayEnds">The time at which a day ends, in the event's time zone.</param>
/// <param name="CheckOut">Whether stays end with the day, even without an exit.</param>
/// <param name="Capacity">The number of places, or null for no limit.</param>
/// <param name="RefuseWhenFull">Whether the capacity is enforced. If false, it is only displayed.</param>
/// <param name="WeekStarts">The first day of the week for <see cref="EntryPolicy.Weekly"/>. Otherwise null.</param>
/// <param name="CheckOutDuringSessions">
/// Whether <paramref name="CheckOut"/> includes the attendees of a session that is still running. They would be missing
/// from an evacuation list, so only the organiser sets this, and no default or preset does.
/// </param>
/// <param name="IsCheckOutChosen">
/// Whether the organiser chose <paramref name="CheckOut"/> against the default, which then no longer applies.
/// </param>
/// <param name="HeadCount">
/// Whether the zone counts a group that checked in elsewhere, such as at a stop of a trip or at an assembly point. This
/// changes only its roll. The main zone is never a head count, because the group gathers there.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.zone")]
public sealed record Zone(
    string Id,
    string? Name = null,
    EntryPolicy Policy = EntryPolicy.AfterExit,
    int? Max = null,
    string[]? Types = null,
    TimeWindow[]? Windows = null,
    TimeOnly DayEnds = default,
    bool CheckOut = false,
    int? Capacity = null,
    bool RefuseWhenFull = false,
    DayOfWeek? WeekStarts = null,
    bool CheckOutDuringSessions = false,
    bool IsCheckOutChosen = false,
    bool HeadCount = false
)
{
    /// <summary>The ID of the zone that every campaign has.</summary>
    public const string MainId = "main";

    /// <summary>The highest allowed <see cref="Max"/>. A late scan reads up to this many log rows.</summary>
    public const int MaxEntries = 1_000;
}
