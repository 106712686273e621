namespace Actors.Tallying;

/// <summary>The result of changing a campaign's entry rules.</summary>
/// <param name="Rules">The rules that are in force after the call.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.change-entry-rules-outcome")]
public sealed record ChangeEntryRulesOutcome(ChangeEntryRulesStatus Status, EntryRules Rules);
