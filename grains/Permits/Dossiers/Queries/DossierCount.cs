namespace Actors.Permits;

/// <summary>The number of dossiers that a department has in one state.</summary>
/// <param name="Group">The department. If dossiers spell its name differently, an arbitrary spelling is used.</param>
public sealed record DossierCount(DossierGroup Group, DossierState State, long Count);
