using Actors.Importing;

namespace Actors.Api.Tallying.Common;

/// <summary>The words that the module writes into the details of audit events.</summary>
public static class TallyAuditWords
{
    public static readonly AuditDetails Reader = AuditDetails.Words(
        "reader",
        TranslatableIn("audit subject", "scanner")
    );
    public static readonly AuditDetails Archived = AuditDetails.Words(TranslatableIn("audit subject", "archived"));
    public static readonly AuditDetails Unarchived = AuditDetails.Words(TranslatableIn("audit subject", "unarchived"));

    /// <summary>Says whether staff added or edited a ticket. The text for the API is only its UUID.</summary>
    public static AuditDetails SavedTicket(string uuid, bool isNew)
    {
        var shown = isNew
            ? TranslatableIn("audit subject", "ticket added")
            : TranslatableIn("audit subject", "ticket edited");
        return AuditDetails.Words(uuid, shown);
    }

    public static AuditDetails ImportedRows(ImportOutcome outcome, int count)
    {
        var word = outcome switch
        {
            ImportOutcome.New => TranslatableIn("audit subject", "new"),
            ImportOutcome.Updated => TranslatableIn("audit subject", "updated"),
            ImportOutcome.Transferred => TranslatableIn("audit subject", "transferred"),
            ImportOutcome.Unchanged => TranslatableIn("audit subject", "unchanged"),
            ImportOutcome.Cancelled => TranslatableIn("audit subject", "cancelled"),
            ImportOutcome.Revoked => TranslatableIn("audit subject", "revoked"),
            ImportOutcome.Blocked => TranslatableIn("audit subject", "blocked"),
            ImportOutcome.Skipped => TranslatableIn("audit subject", "skipped"),
            ImportOutcome.Undecided => TranslatableIn("audit subject", "undecided"),
            _ => TranslatableIn("audit subject", "refused"),
        };
        return $"{count} " + AuditDetails.Words(word);
    }

    public static AuditDetails Since(DateTimeOffset? time) =>
        time is null
            ? AuditDetails.Words(TranslatableIn("audit subject", "since the beginning"))
            : AuditDetails.Words(TranslatableIn("audit subject", "since")) + $" {Times.Format(time)}";

    public static AuditDetails Tickets(long count) =>
        AuditDetails.Words($"{count} tickets", TranslatablePlural("{count} ticket", "{count} tickets", count));

    public static AuditDetails Rows(long count) =>
        AuditDetails.Words($"{count} rows", TranslatablePlural("{count} row", "{count} rows", count));

    public static AuditDetails Emails(long count) =>
        AuditDetails.Words($"{count} mails", TranslatablePlural("{count} email", "{count} emails", count));
}
