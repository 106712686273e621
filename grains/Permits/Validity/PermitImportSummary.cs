namespace Actors.Permits;

/// <summary>An import of permits that can be undone.</summary>
/// <param name="Count">The number of permits whose current values come from the import.</param>
/// <param name="KeptCount">The number of its other permits. They have changed since, so an undo leaves them.</param>
public sealed record PermitImportSummary(Guid Id, DateTimeOffset ImportedAt, long Count, long KeptCount);
