namespace Actors.Printing;

/// <summary>The records of the module that audit events concern.</summary>
public static class PrintAuditSubjects
{
    internal const string MemberKind = "members";

    public static AuditSubject Member(long id, string surname = "") => new(MemberKind, $"{id}", surname);

    /// <summary>A file's owner, by the surname and the end of the number that the list of files shows.</summary>
    public static AuditSubject FileOwner(string displayName) => new("file-owners", displayName);
}
