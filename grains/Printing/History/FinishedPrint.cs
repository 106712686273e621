namespace Actors.Printing;

/// <summary>A print of which sheets came out, as a webhook event reports it.</summary>
/// <param name="Terminal">The ID of the print terminal.</param>
/// <param name="Member">The ID of the member who owns the file, or null if no member does.</param>
/// <param name="Sheets">The number of sheets that came out.</param>
public sealed record FinishedPrint(string Terminal, long? Member, int Sheets);
