namespace Actors.Tallying;

/// <summary>A kind of ticket, such as a day ticket or a VIP ticket.</summary>
/// <param name="Id">A slug that is unique in the campaign.</param>
/// <param name="Name">The name that people see, or null to show the ID.</param>
/// <param name="Colour">A colour in the form <c>#rrggbb</c>, or null.</param>
/// <param name="Windows">When tickets of this type are valid, or null if they always are.</param>
/// <param name="Policy">How often these tickets may enter the main zone, or null for that zone's policy.</param>
/// <param name="Max">The number of entries for <see cref="EntryPolicy.Limited"/>. Otherwise null.</param>
/// <param name="ValidFor">How long a ticket lasts if it is issued without an end of validity, or null.</param>
/// <param name="WeekStarts">The first day of the week for <see cref="EntryPolicy.Weekly"/>. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-type")]
public sealed record TicketType(
    string Id,
    string? Name = null,
    string? Colour = null,
    TimeWindow[]? Windows = null,
    EntryPolicy? Policy = null,
    int? Max = null,
    PassPeriod? ValidFor = null,
    DayOfWeek? WeekStarts = null
)
{
    /// <summary>Whether these are cards or season passes, which the desk role can issue, top up and renew.</summary>
    [Id(0)]
    public bool IsPass { get; init; }
}
