namespace Actors.Permits;

/// <summary>The number of dossiers that a department has in one state.</summary>
/// <param name="Group">The department. If its dossiers have different labels for it, any one of them is used.</param>
public sealed record DossierCount(DossierGroup Group, DossierState State, long Count);
