using Actors.Api.Operations;

namespace Actors.Api.StaffConsole.Home;

/// <summary>What the home page shows to one user.</summary>
/// <param name="SetupSteps">The set-up checklist, unless it is complete or hidden.</param>
public sealed record Today(
    IReadOnlyList<IHomeSummary> Summaries,
    StatusReport? Status,
    IReadOnlyList<SetupStep> SetupSteps
)
{
    /// <summary>The most rows that a module's card shows.</summary>
    public const int MaxRows = 6;

    public bool HasActivity => Summaries.Any(summary => summary.HasActivity);

    /// <summary>Whether there is real data. The checklist is then folded, and samples are not offered.</summary>
    public bool IsPastFirstSteps => SetupSteps.Any(step => step is { AddsData: true, IsDone: true });

    /// <summary>Returns a module's summary, or null if the module is off or the user lacks its scope.</summary>
    public T? Find<T>()
        where T : class, IHomeSummary => Summaries.OfType<T>().FirstOrDefault();
}
