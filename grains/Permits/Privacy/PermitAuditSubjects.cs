namespace Actors.Permits;

/// <summary>The records of the module that audit events concern.</summary>
public static class PermitAuditSubjects
{
    public static AuditSubject Dossier(string key) => new("dossiers", key);

    /// <summary>Returns a dossier under each kind that a route gives it.</summary>
    internal static AuditSubject[] ListAll(string key) => [Dossier(key), new("permits", key), new("alerts", key)];
}
