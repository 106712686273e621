using Actors.Importing;

namespace Actors.Permits;

/// <summary>What an import of permits will do.</summary>
public sealed record PermitImportPlan(IReadOnlyList<PlannedPermit> Permits, IReadOnlyList<ImportQuestion> Questions)
{
    /// <summary>The kinds that must be created before the permits are saved.</summary>
    public IReadOnlyList<PermitKind> NewKinds { get; init; } = [];
}
