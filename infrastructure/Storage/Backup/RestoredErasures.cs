namespace Actors.Storage;

/// <summary>What a restore did about erasures.</summary>
/// <param name="KnownCount">How many erasures were known outside the backup.</param>
/// <param name="RepeatedCount">How many of them the backup lacked. They are pending in the restored data.</param>
/// <param name="Warnings">A sentence for each list of erasures that was missing or could not be read.</param>
public sealed record RestoredErasures(int KnownCount, int RepeatedCount, IReadOnlyList<string> Warnings);
