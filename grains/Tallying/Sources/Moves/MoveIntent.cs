namespace Actors.Tallying.Sources;

/// <summary>An unfinished move.</summary>
/// <param name="Command">Null if only the notice is left.</param>
/// <param name="AreRulesMoved">Whether the new dates are stored. A retry must then not overwrite later ones.</param>
/// <param name="KnownRules">The rules before the change, or null if no notice is due.</param>
/// <param name="MovesTickets">Whether the notice is also for the tickets that have their own dates.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.move-intent")]
internal sealed record MoveIntent(
    MoveEvent? Command,
    bool AreRulesMoved = false,
    EntryRules? KnownRules = null,
    bool MovesTickets = false
);
