namespace Actors.Printing;

/// <summary>The number of sheets to reserve for one print.</summary>
/// <param name="Lifetime">How long until the reservation expires. Null means as long as files are kept.</param>
/// <param name="File">The ID of the printed file, by which <see cref="GuestAccount"/> tells guests apart.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.reservation")]
public sealed record SheetReservation(Guid Print, int Sheets, TimeSpan? Lifetime = null, Guid? File = null);
