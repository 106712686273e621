namespace Actors.Api.Notifications;

/// <summary>The words that the module writes into the details of audit events.</summary>
internal static class PushAuditWords
{
    public static readonly AuditDetails User = AuditDetails.Words(TranslatableIn("audit subject", "user"));
    public static readonly AuditDetails Topic = AuditDetails.Words(TranslatableIn("audit subject", "topic"));
    public static readonly AuditDetails Group = AuditDetails.Words(TranslatableIn("audit subject", "group"));
    public static readonly AuditDetails Everyone = AuditDetails.Words(
        "everyone",
        TranslatableIn("audience of a notification", "Everyone")
    );

    public static AuditDetails Users(long count) =>
        AuditDetails.Words($"{count} users", TranslatablePlural("{count} user", "{count} users", count));
}
