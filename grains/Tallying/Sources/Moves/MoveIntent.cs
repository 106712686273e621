namespace Actors.Tallying.Sources;

/// <summary>An unfinished move.</summary>
/// <param name="AreRulesMoved">Whether the new dates are stored. A retry must then not overwrite later ones.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.move-intent")]
internal sealed record MoveIntent(MoveEvent Command, bool AreRulesMoved = false);
