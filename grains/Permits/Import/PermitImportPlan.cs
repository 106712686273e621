using Actors.Importing;

namespace Actors.Permits;

/// <summary>What an import of permits will do.</summary>
public sealed record PermitImportPlan(IReadOnlyList<PlannedPermit> Permits, IReadOnlyList<ImportQuestion> Questions);
