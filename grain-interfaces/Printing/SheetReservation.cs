namespace Actors.Printing;

/// <summary>The number of sheets to reserve for one print.</summary>
/// <param name="Lifetime">How long until the reservation expires. Null means as long as files are kept.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.reservation")]
public sealed record SheetReservation(Guid Print, int Sheets, TimeSpan? Lifetime = null);
