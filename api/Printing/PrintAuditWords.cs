namespace Actors.Api.Printing;

/// <summary>The words that the module writes into the details of audit events.</summary>
internal static class PrintAuditWords
{
    public static readonly AuditDetails File = AuditDetails.Words(TranslatableIn("audit subject", "file"));
    public static readonly AuditDetails Job = AuditDetails.Words(TranslatableIn("audit subject", "job"));
    public static readonly AuditDetails Terminal = AuditDetails.Words(
        "terminal",
        TranslatableIn("audit subject", "print terminal")
    );
    public static readonly AuditDetails SheetsADay = AuditDetails.Words(
        TranslatableIn("audit subject", "sheets a day")
    );
    public static readonly AuditDetails SheetsAMonth = AuditDetails.Words(
        TranslatableIn("audit subject", "sheets a month")
    );

    public static AuditDetails Member(long id, string surname = "") =>
        AuditDetails.Words(TranslatableIn("audit subject", "member")) + " " + PrintAuditSubjects.Member(id, surname);

    public static AuditDetails Members(long count) =>
        AuditDetails.Words($"{count} members", TranslatablePlural("{count} member", "{count} members", count));

    public static AuditDetails Sheets(long count) =>
        AuditDetails.Words($"{count} sheets", TranslatablePlural("{count} sheet", "{count} sheets", count));
}
