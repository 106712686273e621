namespace Actors.Permits;

/// <summary>Identifies one stored version of a dossier.</summary>
internal sealed record DossierVersion(string Key, long Version);
