namespace Actors.Permits;

/// <summary>Determines what a removed dossier leaves behind.</summary>
/// <param name="ReportMonth">The first day of the month in which the dossier was decided, or null.</param>
internal sealed record DossierRemoval(DossierRemovalKind Kind, DateTimeOffset At, DateOnly? ReportMonth);
