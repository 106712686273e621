namespace Actors.Permits;

/// <summary>Why a dossier is removed.</summary>
internal enum DossierRemovalKind
{
    /// <summary>The source or an API client deleted it. It can return, so it no longer counts in the reports.</summary>
    Deleted,

    /// <summary>It was erased on request.</summary>
    Erased,

    /// <summary>Its retention period has ended.</summary>
    Expired,
}
