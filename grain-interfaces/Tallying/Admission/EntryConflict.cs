namespace Actors.Tallying;

/// <summary>An admitted entry that its terms forbid, given the passages before it.</summary>
/// <param name="Entry">The entry that should have been refused. Its event ID identifies the conflict.</param>
/// <param name="Reason">The refusal that the entry should have received.</param>
/// <param name="Earlier">For a duplicate, the entry that had already used the certificate. Otherwise null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.entry-conflict")]
public sealed record EntryConflict(FirstScan Entry, string Zone, ScanAnswer Reason, FirstScan? Earlier);
