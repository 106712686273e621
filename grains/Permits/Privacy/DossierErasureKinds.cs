namespace Actors.Permits;

/// <summary>The kinds of erasure whose ID is a dossier's key. The names are stored, so they must not change.</summary>
public static class DossierErasureKinds
{
    /// <summary>The erasure of a dossier on request. It also keeps the dossier from being stored again.</summary>
    public const string Dossier = "dossier";

    /// <summary>The erasure of the copies that a deleted dossier leaves.</summary>
    public const string Deletion = "dossier-deletion";
}
