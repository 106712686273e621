namespace Actors.Permits;

/// <summary>
/// Owns one dossier, its alerts and its permit. The key is <c>dossier:</c> followed by the dossier's key.
/// </summary>
[Alias("actors.permits.case")]
public interface IDossierGrain : IGrainWithStringKey
{
    /// <summary>
    /// Stores a version of the dossier and re-evaluates its alerts. The change is durable when the call returns. An
    /// identical or outdated version is ignored.
    /// </summary>
    /// <param name="isBulk">Whether the call is part of a bulk import. If so, the grain deactivates afterwards.</param>
    [Alias("save"), Idempotent]
    Task<SaveDossierStatus> SaveAsync(Dossier record, bool isBulk);

    /// <summary>Deletes the dossier, its alerts and its permit, and revokes its certificate.</summary>
    /// <returns>False if the dossier did not exist.</returns>
    [Alias("delete"), AtMostOnce]
    Task<bool> DeleteAsync();

    /// <summary>Returns the dossier and its alerts, or null if it does not exist.</summary>
    [Alias("get"), Idempotent]
    Task<DossierInfo?> GetAsync();

    /// <summary>Re-evaluates the alert rules at the current time and retries a pending certificate update.</summary>
    /// <returns>True if the evaluation changed the stored dossier.</returns>
    [Alias("wake"), Idempotent]
    Task<bool> EvaluateAsync();

    /// <summary>Updates the handled flag, the comment or the snooze time of an alert.</summary>
    /// <returns>The updated alert, or null if the dossier has no alert with this code.</returns>
    [Alias("change-alert"), Idempotent]
    Task<PermitAlert?> ChangeAlertAsync(ChangeAlert change);

    /// <summary>
    /// Deletes all alerts, including staff comments. The next evaluation reopens those whose cause persists.
    /// </summary>
    /// <returns>False if the dossier had no alerts.</returns>
    [Alias("forget-alerts"), Idempotent]
    Task<bool> DeleteAlertsAsync();

    /// <summary>Queues the email for an alert if the alert is open and its email is still pending.</summary>
    /// <returns>The resulting email status.</returns>
    [Alias("mail-alert"), Idempotent]
    Task<AlertMail> MailAlertAsync(AlertCode code);

    /// <summary>
    /// Issues the permit as a certificate that readers can verify offline. Repeating the call for the same campaign
    /// returns the same certificate. Issuing it in another campaign revokes the previous one.
    /// </summary>
    /// <param name="campaign">The slug of the campaign.</param>
    [Alias("issue"), Idempotent]
    Task<IssueOutcome> IssueAsync(string campaign);
}

/// <summary>The outcome of saving a dossier.</summary>
[GenerateSerializer, Alias("actors.permits.save-status")]
public enum SaveDossierStatus
{
    /// <summary>The dossier was created or updated.</summary>
    Saved,

    /// <summary>An identical version is already stored.</summary>
    Unchanged,

    /// <summary>A newer version is already stored, so nothing was written.</summary>
    Outdated,
}

/// <summary>A stored dossier with its alerts and its certificate.</summary>
/// <param name="SavedAt">When the dossier's data last changed.</param>
/// <param name="NextLook">When the dossier is next due for evaluation, or null if nothing is pending.</param>
/// <param name="Certificate">The certificate issued for the permit, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.case-info")]
public sealed record DossierInfo(
    Dossier Record,
    ImmutableArray<PermitAlert> Alerts,
    DateTimeOffset SavedAt,
    DateTimeOffset? NextLook,
    DossierCertificate? Certificate
);

/// <summary>A reference to the certificate that was issued for a permit.</summary>
/// <param name="IsStale">Whether the dossier has changed since the certificate was last updated.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.certificate")]
public sealed record DossierCertificate(Guid Id, string Campaign, bool IsStale);

/// <summary>A partial update of an alert. A null member leaves the current value unchanged.</summary>
/// <param name="By">The name of the caller, stored when the alert is marked as handled.</param>
/// <param name="Comment">A comment of at most 2,000 characters. An empty string removes the comment.</param>
/// <param name="SnoozedUntil">When the snooze ends. A time in the past cancels the snooze.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.change-alert")]
public sealed record ChangeAlert(
    AlertCode Code,
    string By,
    bool? IsHandled,
    string? Comment,
    DateTimeOffset? SnoozedUntil
);

/// <summary>The result of issuing a certificate for a permit.</summary>
/// <param name="Certificate">The certificate, or null unless the status is <see cref="IssueStatus.Issued"/>.</param>
[GenerateSerializer, Immutable, Alias("actors.permits.issue-outcome")]
public sealed record IssueOutcome(IssueStatus Status, DossierCertificate? Certificate);

/// <summary>Whether a certificate was issued and, if not, why.</summary>
[GenerateSerializer, Alias("actors.permits.issue-status")]
public enum IssueStatus
{
    Issued,
    UnknownDossier,
    UnknownCampaign,

    /// <summary>The dossier has no valid permit: it was not accepted, lacks required data, or has expired.</summary>
    NotValid,
}
