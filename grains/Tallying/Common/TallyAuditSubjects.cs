namespace Actors.Tallying.Common;

/// <summary>The records of the module that audit events concern.</summary>
public static class TallyAuditSubjects
{
    public static AuditSubject Campaign(string slug) => new("campaigns", slug);

    /// <summary>The audit log masks every UUID, so the subject has the masked form too.</summary>
    public static AuditSubject Reader(Guid publicId, string name = "") =>
        new("readers", $"{new MaskedUuid(publicId)}", name);

    /// <summary>Returns the ID under which a reader acts.</summary>
    public static string GetActorId(Guid publicId) => $"reader {publicId}";
}
