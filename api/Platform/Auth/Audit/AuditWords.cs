namespace Actors.Api.Auth;

/// <summary>The words that the platform and several modules write into the details of audit events.</summary>
public static class AuditWords
{
    public static readonly AuditDetails On = AuditDetails.Words(TranslatableIn("audit subject", "on"));
    public static readonly AuditDetails Off = AuditDetails.Words(TranslatableIn("audit subject", "off"));
    public static readonly AuditDetails Until = AuditDetails.Words(TranslatableIn("audit subject", "until"));
    public static readonly AuditDetails Passkey = AuditDetails.Words(TranslatableIn("audit subject", "passkey"));
    public static readonly AuditDetails Added = AuditDetails.Words(TranslatableIn("audit subject", "added"));
    public static readonly AuditDetails Removed = AuditDetails.Words(TranslatableIn("audit subject", "removed"));
    public static readonly AuditDetails Renamed = AuditDetails.Words(TranslatableIn("audit subject", "renamed"));
    public static readonly AuditDetails Default = AuditDetails.Words(TranslatableIn("audit subject", "default"));

    public static AuditDetails SavedAndRefused(long saved, long refused) =>
        $"{saved} "
        + AuditDetails.Words(TranslatableIn("audit subject", "saved"))
        + $", {refused} "
        + AuditDetails.Words(TranslatableIn("audit subject", "refused"));

    public static AuditDetails Days(long count) =>
        AuditDetails.Words($"{count} days", TranslatablePlural("{count} day", "{count} days", count));

    /// <summary>Returns a clause that begins with a comma, or nothing if there is no expiry.</summary>
    public static AuditDetails Expiry(DateTimeOffset? time) =>
        time is null
            ? AuditDetails.None
            : ", " + AuditDetails.Words(TranslatableIn("audit subject", "expires")) + $" {Times.Format(time)}";
}
