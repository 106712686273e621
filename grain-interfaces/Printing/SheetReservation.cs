namespace Actors.Printing;

/// <summary>The number of sheets to reserve for one print.</summary>
[GenerateSerializer, Immutable, Alias("actors.printing.reservation")]
public sealed record SheetReservation(Guid Print, int Sheets);
