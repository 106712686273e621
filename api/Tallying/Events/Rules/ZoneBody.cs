namespace Actors.Api.Tallying.Events;

/// <summary>A zone and its entry rules. In a request, an omitted property has its default value.</summary>
/// <param name="Name">The name that people see. Default: the ID.</param>
/// <param name="Policy">
/// How often a certificate may enter: <c>afterExit</c> (default), <c>once</c>, <c>limited</c>, <c>daily</c>,
/// <c>weekly</c>, <c>monthly</c> or <c>unlimited</c>.
/// </param>
/// <param name="Max">The number of entries for the policy <c>limited</c>, from 1 to 1,000.</param>
/// <param name="Types">The IDs of the ticket types that may enter. Default: every certificate may enter.</param>
/// <param name="Windows">
/// The opening times, as pairs of ISO 8601 times. A pair includes its start and excludes its end, unless that is a
/// date. A time without an offset is in the campaign's time zone. An empty list closes the zone.
/// Default: always open.
/// </param>
/// <param name="DayEnds">The local time at which a day ends, as <c>HH:mm</c>. Default: 00:00.</param>
/// <param name="CheckOut">
/// Whether stays end with the day, even without an exit. It is on by default in an event of several days, and then
/// <c>dayEnds</c> defaults to a time at night.
/// </param>
/// <param name="Capacity">
/// The number of places, or 0 for no limit. The capacity of the zone <c>main</c> is the campaign's capacity, and is
/// kept if omitted.
/// </param>
/// <param name="RefuseWhenFull">Whether the capacity is enforced. By default it is only displayed.</param>
/// <param name="Id">The zone's ID. It is ignored in a request.</param>
/// <param name="Description">The rules in plain words. It is ignored in a request.</param>
/// <param name="WeekStarts">For the policy <c>weekly</c>: <c>monday</c> (default) to <c>sunday</c>.</param>
/// <param name="CheckOutDuringSessions">
/// Whether <c>checkOut</c> includes the attendees of a session that is still running. Default: true if this request
/// switches <c>checkOut</c> on or moves its time, and otherwise unchanged.
/// </param>
/// <param name="HeadCount">
/// Whether only the attendees who were with the group are missing from the zone's roll. It is kept if omitted, and
/// ignored for the zone <c>main</c>.
/// </param>
public sealed record ZoneBody(
    string? Name = null,
    string? Policy = null,
    int? Max = null,
    string?[]? Types = null,
    string?[]?[]? Windows = null,
    string? DayEnds = null,
    bool? CheckOut = null,
    int? Capacity = null,
    bool? RefuseWhenFull = null,
    string? Id = null,
    string? Description = null,
    string? WeekStarts = null,
    bool? CheckOutDuringSessions = null,
    bool? HeadCount = null
)
{
    internal static ZoneBody From(Zone zone) =>
        new(
            zone.Name,
            WireNames.Format(zone.Policy),
            zone.Max,
            zone.Types,
            ToPairs(zone.Windows),
            zone.DayEnds.ToString(EntryRulesParser.TimeOfDayFormat, CultureInfo.InvariantCulture),
            zone.CheckOut,
            zone.Capacity,
            zone.RefuseWhenFull,
            zone.Id,
            Description: null,
            WireNames.FormatWeekday(zone.WeekStarts),
            zone.CheckOutDuringSessions,
            zone.HeadCount
        );

    internal static string?[]?[]? ToPairs(TimeWindow[]? windows) =>
        windows?.Select(window => new[] { Times.Format(window.From), Times.Format(window.Until) }).ToArray();
}
