namespace Actors.Printing;

/// <summary>The sheets that staff allowed one file to print beyond its sender's limit.</summary>
/// <param name="Sheets">All sheets that were released for the file and not taken back.</param>
/// <param name="Unused">Those that have not been printed, or whose print was refunded.</param>
public sealed record JobRelease(Guid File, int Sheets, int Unused);
