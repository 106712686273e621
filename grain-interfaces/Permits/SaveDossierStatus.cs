namespace Actors.Permits;

/// <summary>The outcome of saving a dossier.</summary>
[GenerateSerializer, Alias("actors.permits.save-status")]
public enum SaveDossierStatus
{
    /// <summary>The dossier was created or updated.</summary>
    Saved,

    /// <summary>An identical version is already stored.</summary>
    Unchanged,

    /// <summary>A newer version is already stored, so nothing was written.</summary>
    Outdated,
}
