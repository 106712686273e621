namespace Actors.Printing;

/// <summary>An entry in the print log. It records that one file was printed, for quotas and statistics.</summary>
/// <param name="Id">The print's ID, which deduplicates the entry.</param>
/// <param name="Member">The owner's member ID, or null.</param>
public sealed record PrintFact(Guid Id, Guid File, long? Member, string Terminal, DateTimeOffset At, int Sheets);
