namespace Actors.Printing;

/// <summary>An entry in the print log. It records that one file was printed, for quotas and statistics.</summary>
/// <param name="Id">A unique ID for the print. A second entry with the same ID is ignored.</param>
/// <param name="Member">The owner's member ID, or null.</param>
public sealed record PrintLogEntry(Guid Id, Guid File, long? Member, string Terminal, DateTimeOffset At, int Sheets);
