namespace Actors.Tallying.Sources;

/// <summary>What the database has counted for a plan that has only some of the tickets.</summary>
/// <param name="Listable">The tickets of the file's sessions that would be missing from an empty file.</param>
/// <param name="BySession">The unrevoked tickets of the file's sessions that have limited places.</param>
public sealed record TicketTotals(int Listable, IReadOnlyDictionary<Guid, int> BySession);
