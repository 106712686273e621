namespace Actors.Tallying;

/// <summary>A kind of ticket, such as a day ticket or a VIP ticket.</summary>
/// <param name="Id">A slug that is unique in the campaign.</param>
/// <param name="Name">The name that people see, or null to show the ID.</param>
/// <param name="Colour">A colour in the form <c>#rrggbb</c>, or null.</param>
/// <param name="Windows">When tickets of this type are valid, or null if they always are.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-type")]
public sealed record TicketType(string Id, string? Name = null, string? Colour = null, TimeWindow[]? Windows = null);
