namespace Actors.Permits;

/// <summary>Why and when a dossier is removed, which determines what it leaves behind.</summary>
internal sealed record DossierRemoval(DossierRemovalKind Kind, DateTimeOffset At);
