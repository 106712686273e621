namespace Actors.Permits;

/// <summary>Why a dossier is removed.</summary>
internal enum DossierRemovalKind
{
    /// <summary>The source or an API client deleted it. It is taken for a mistake, and leaves the totals.</summary>
    Deleted,

    /// <summary>It was erased on request.</summary>
    Erased,

    /// <summary>Its retention period has ended.</summary>
    Expired,

    /// <summary>
    /// Its applicant deleted it at the source before a decision. It can return, and counts until then.
    /// </summary>
    Abandoned,
}
