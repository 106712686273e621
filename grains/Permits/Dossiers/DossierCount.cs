namespace Actors.Permits;

/// <summary>The number of dossiers that a department has in one state.</summary>
/// <param name="Group">The department. Its label is taken from an arbitrary one of its dossiers.</param>
public sealed record DossierCount(DossierGroup Group, DossierState State, long Count);
