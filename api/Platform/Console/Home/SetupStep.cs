namespace Actors.Api.StaffConsole.Home;

/// <summary>A step of the set-up checklist.</summary>
/// <param name="IsOptional">
/// Whether the checklist can end without it. A step that a new version adds must be optional, or the checklist would
/// return to installations that have completed it.
/// </param>
public sealed record SetupStep(
    LocalizableText Title,
    LocalizableText Detail,
    LocalizableText Action,
    string Href,
    bool IsDone,
    bool IsOptional = false
)
{
    /// <summary>Whether the step is done by adding real data, after which the installation is in use.</summary>
    public bool AddsData { get; init; }

    public static bool AreComplete(IEnumerable<SetupStep> steps) => steps.All(step => step.IsDone || step.IsOptional);
}
