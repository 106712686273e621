namespace Actors.Permits;

/// <summary>The dossiers that stand behind one figure of the overview.</summary>
public enum DossierSelection
{
    Submitted,

    /// <summary>Submitted and not yet decided.</summary>
    Pending,

    /// <summary>Accepted, refused or dismissed.</summary>
    Decided,
    Accepted,
    Refused,
    Dismissed,
}
