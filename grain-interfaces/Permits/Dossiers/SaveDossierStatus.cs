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

    /// <summary>The dossier was erased on request and cannot be stored again, so nothing was written.</summary>
    Erased,

    /// <summary>
    /// The dossier was deleted at the end of its retention period and has had no activity since, so nothing was
    /// written.
    /// </summary>
    Expired,

    /// <summary>Staff have entered another permit with this number, so nothing was written.</summary>
    NumberTaken,
}
