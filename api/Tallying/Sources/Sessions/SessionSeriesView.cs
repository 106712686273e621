namespace Actors.Api.Tallying.Sources;

/// <summary>The rule of a series of sessions, as it was entered.</summary>
/// <param name="Start">The local time at which the rule begins, in ISO 8601 without an offset.</param>
/// <param name="End">The local end of an occurrence that begins then.</param>
/// <param name="Repeat">The RFC 5545 rule. An extension does not change its COUNT or UNTIL.</param>
/// <param name="ShiftDays">By how many days the sessions follow the rule's dates, in the copy of a campaign.</param>
/// <param name="LastDay">The day of the last date that the series got, even if that was moved or deleted since.</param>
/// <param name="Places">The places of a new session, or null for no limit.</param>
/// <param name="Proposed">
/// Whether the rule is not stored, but gives exactly the sessions that were added without one, such as one at a
/// time. Extending the series stores it.
/// </param>
public sealed record SessionSeriesView(
    Guid Id,
    string Start,
    string End,
    string TimeZone,
    string Repeat,
    int? SlotMinutes,
    int ShiftDays,
    DateOnly LastDay,
    int? Places,
    bool Proposed
)
{
    internal static SessionSeriesView From(ExtendableSeries item)
    {
        var rule = item.Series.Rule;
        return new(
            item.Series.Id,
            $"{rule.Start:s}",
            $"{rule.End:s}",
            rule.TimeZone,
            rule.Repeat ?? "",
            rule.SlotMinutes,
            rule.CountShiftedDays(),
            item.LastDay,
            item.Series.Places,
            item.IsProposed
        );
    }
}
