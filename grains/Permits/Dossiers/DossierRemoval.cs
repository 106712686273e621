namespace Actors.Permits;

/// <summary>Determines what a removed dossier leaves behind.</summary>
/// <param name="ReportMonth">The first day of the month in which the dossier was decided, or null.</param>
internal sealed record DossierRemoval(DossierRemovalKind Kind, DateTimeOffset At, DateOnly? ReportMonth)
{
    /// <summary>What keeps the figures of each month as they are, apart from the decision.</summary>
    public IReadOnlyList<FigureTotal> Totals { get; init; } = [];
}
