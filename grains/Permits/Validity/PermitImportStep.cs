namespace Actors.Permits;

/// <summary>What is needed to undo one import's change to a permit.</summary>
/// <param name="Replaced">The permit's values before the import, or null if the import created it.</param>
internal sealed record PermitImportStep(Guid ImportId, DateTimeOffset At, PermitEntry? Replaced);
