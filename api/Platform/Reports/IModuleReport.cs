namespace Actors.Api.Reports;

/// <summary>A module's part of the report of a period. It must read only totals, which have no personal data.</summary>
/// <remarks>Its figures are complete from the day that <see cref="Totals.MarkIncomplete"/> has under the module's name.</remarks>
public interface IModuleReport
{
    ProductModule Product { get; }

    LocalizableText Title { get; }

    /// <summary>The main figures. The chart by month shows the first that is not zero.</summary>
    IReadOnlyList<ReportFigure> Figures { get; }

    IReadOnlyList<ReportBreakdown> Breakdowns => [];

    /// <summary>Brings the totals up to date, if the module counts them in the background.</summary>
    Task CatchUpAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
