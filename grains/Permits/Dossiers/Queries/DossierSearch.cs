namespace Actors.Permits;

/// <summary>The filter for searching dossiers. Properties that are null are not filtered on.</summary>
/// <param name="Group">A department's ID.</param>
/// <param name="From">The first day of the submission or, if <see cref="IsByDecision"/>, of the decision.</param>
/// <param name="To">The last such day.</param>
/// <param name="On">The day at whose end <see cref="DossierSelection.Pending"/> applies, or null for now.</param>
/// <param name="ToCorrect">Whether to match only dossiers that have <see cref="DossierCorrections"/>.</param>
public sealed record DossierSearch(
    string? Group = null,
    DossierSelection? Show = null,
    DateOnly? From = null,
    DateOnly? To = null,
    DateOnly? On = null,
    bool ToCorrect = false
)
{
    public bool IsByDecision => Show is not (null or DossierSelection.Submitted or DossierSelection.Pending);
}
