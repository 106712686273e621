namespace Actors.Api.Tallying.Events;

/// <summary>A ticket type. In a request, an omitted property has its default value.</summary>
/// <param name="Name">The name that people see. Default: the ID.</param>
/// <param name="Colour">The colour that scanners show, as <c>#rrggbb</c>.</param>
/// <param name="Windows">
/// When tickets of this type are valid, as pairs of ISO 8601 times. A pair includes its start and excludes its end,
/// unless that is a date. A time without an offset is in the campaign's time zone. Default: always valid.
/// </param>
/// <param name="Id">The ticket type's ID. It is ignored in a request.</param>
/// <param name="Description">When the type is valid, in plain words. It is ignored in a request.</param>
/// <param name="Policy">How often these tickets may enter the main zone. Default: that zone's policy.</param>
/// <param name="Max">The number of entries for the policy <c>limited</c>, from 1 to 1,000.</param>
/// <param name="ValidFor">How long a ticket lasts if it is issued without an end: either months or days.</param>
/// <param name="IsPass">
/// Whether the scope <c>tally.desk</c> can issue, top up and renew these tickets. Default: unchanged, or false for a
/// new type.
/// </param>
/// <param name="WeekStarts">For the policy <c>weekly</c>: <c>monday</c> (default) to <c>sunday</c>.</param>
public sealed record TicketTypeBody(
    string? Name = null,
    string? Colour = null,
    string?[]?[]? Windows = null,
    string? Id = null,
    string? Description = null,
    string? Policy = null,
    int? Max = null,
    PassPeriod? ValidFor = null,
    bool? IsPass = null,
    string? WeekStarts = null
)
{
    internal static TicketTypeBody From(TicketType type) =>
        new(
            type.Name,
            type.Colour,
            ZoneBody.ToPairs(type.Windows),
            type.Id,
            Description: null,
            type.Policy is { } policy ? WireNames.Format(policy) : null,
            type.Max,
            type.ValidFor,
            type.IsPass,
            WireNames.FormatWeekday(type.WeekStarts)
        );
}
