namespace Actors.Printing;

/// <summary>The sheets that one print holds or asks for.</summary>
/// <param name="File">The ID of the printed file, by which <see cref="GuestAccount"/> tells guests apart.</param>
internal sealed record SheetReservation(Guid Print, int Sheets, Guid File);
