namespace Actors.Permits;

/// <summary>Owns one dossier, its alerts and its permit. The grain key is <c>dossier:{dossier key}</c>.</summary>
[Alias("actors.permits.case")]
public interface IDossierGrain : IGrainWithStringKey
{
    /// <summary>
    /// Stores a version of the dossier and re-evaluates its alerts. The change is durable when the call returns. An
    /// identical or outdated version is ignored, and so is a dossier that was erased or has expired.
    /// </summary>
    /// <param name="isBulk">
    /// Whether the call is part of a bulk import. If so, the grain deactivates after the call, to save memory.
    /// </param>
    [Alias("save"), Idempotent]
    Task<SaveDossierStatus> SaveAsync(Dossier record, bool isBulk);

    /// <summary>
    /// Deletes the dossier, its alerts, its permit and the log of its validity checks. Revokes and anonymises its
    /// certificate. The dossier can be saved again.
    /// </summary>
    /// <returns>False if the dossier did not exist.</returns>
    [Alias("delete"), AtMostOnce]
    Task<bool> DeleteAsync();

    /// <summary>Returns the dossier and its alerts, or null if it does not exist.</summary>
    [Alias("get"), Idempotent]
    Task<DossierInfo?> GetAsync();

    /// <summary>
    /// Opens and closes the dossier's alerts according to the alert rules and the current time. Also updates the
    /// permit's certificate (signed QR code) if it is out of date.
    /// </summary>
    /// <returns>True if the evaluation changed the stored dossier.</returns>
    [Alias("wake"), Idempotent]
    Task<bool> EvaluateAlertsAsync();

    /// <summary>Updates the handled flag, the comment or the snooze time of an alert.</summary>
    /// <returns>The updated alert, or null if the dossier has no alert with this code.</returns>
    [Alias("change-alert"), Idempotent]
    Task<PermitAlert?> ChangeAlertAsync(ChangeAlert change);

    /// <summary>
    /// Deletes all of the dossier's alerts, including staff comments. An alert whose cause still exists is raised again
    /// at the next evaluation.
    /// </summary>
    /// <returns>False if the dossier had no alerts.</returns>
    [Alias("forget-alerts"), Idempotent]
    Task<bool> DeleteAlertsAsync();

    /// <summary>Queues the email for an alert if the alert is open and its email is still pending.</summary>
    /// <returns>The resulting email status.</returns>
    [Alias("mail-alert"), Idempotent]
    Task<AlertMail> MailAlertAsync(AlertCode code);

    /// <summary>Notes that an alert's queued email will not be sent. A reopened alert is not changed.</summary>
    [Alias("recall-alert-mail"), Idempotent]
    Task RecallAlertMailAsync(AlertCode code, string mailId);

    /// <summary>
    /// Issues the permit as a certificate (signed QR code) that the campaign's readers can verify offline. A dossier
    /// has at most one certificate. Repeating the call returns the same certificate. A call with another campaign
    /// revokes it and issues a new one.
    /// </summary>
    /// <param name="campaign">The slug of the campaign.</param>
    [Alias("issue"), Idempotent]
    Task<IssuePermitOutcome> IssueCertificateAsync(string campaign);

    /// <summary>
    /// Deletes the dossier with its alerts, its permit, its certificate's data and the log of its validity checks. The
    /// stored erasure request keeps the dossier from being saved again.
    /// </summary>
    /// <remarks>Unlike a deleted dossier, an erased or expired one still counts in the monthly reports.</remarks>
    [Alias("erase"), Idempotent]
    Task EraseAsync();

    /// <summary>
    /// Deletes the dossier at the end of its retention period. It can be saved again only after new activity.
    /// </summary>
    /// <param name="version">The version that has expired. If the dossier has changed since, it is kept.</param>
    [Alias("expire"), Idempotent]
    Task ExpireAsync(long version);

    /// <summary>
    /// Deletes a dossier that its applicant has given up. Unlike a mistake, it stays in past figures.
    /// </summary>
    /// <param name="version">The version that was given up. If the dossier has changed since, it is kept.</param>
    [Alias("abandon"), Idempotent]
    Task AbandonAsync(long version);

    /// <summary>Deletes the dossier as <see cref="DeleteAsync"/> does, unless it has changed.</summary>
    /// <param name="version">The only version that may be deleted.</param>
    /// <returns>True if this call deleted the dossier.</returns>
    [Alias("delete-version"), Idempotent]
    Task<bool> DeleteVersionAsync(long version);

    /// <summary>
    /// Stops following the dossier's source, and closes its alerts. A permit that has not ended becomes an entered one,
    /// with its number and its certificate. If that number is taken, it stays with the dossier, unconfirmed.
    /// </summary>
    /// <param name="version">The only version that may be changed.</param>
    /// <returns>True if this call changed the dossier.</returns>
    [Alias("detach"), Idempotent]
    Task<bool> DetachAsync(long version);

    /// <summary>Creates an entered permit for <see cref="DetachAsync"/>.</summary>
    /// <returns>False if the number is retired, or belongs to a permit with other values.</returns>
    [Alias("adopt"), Idempotent]
    Task<bool> AdoptAsync(KeptPermit permit);

    /// <summary>
    /// Withdraws an entered permit because the dossier with its number and birth date is not accepted, or takes such a
    /// withdrawal back.
    /// </summary>
    [Alias("follow-dossier"), Idempotent]
    Task FollowDossierAsync(bool isAccepted);

    /// <summary>
    /// Creates or corrects a permit that has no source. The grain's key must be one of <c>ManualPermits</c>, which holds
    /// the permit's number and marks a sample. <see cref="DeleteAsync"/> deletes the permit.
    /// </summary>
    [Alias("enter"), Idempotent]
    Task<SaveDossierStatus> EnterAsync(EnterPermit command);

    /// <summary>Remembers what an import has read for a permit that it leaves unchanged.</summary>
    /// <param name="entry">The permit's values as the import saw them. With any others, nothing is stored.</param>
    [Alias("set-baseline"), Idempotent]
    Task SetBaselineAsync(PermitEntry entry, PermitBaseline baseline);

    /// <summary>Adds a term to a permit that has no source.</summary>
    /// <param name="importId">The ID with which a renewal of many permits is undone like an import, or null.</param>
    /// <param name="importSize">The number of permits that are renewed together.</param>
    /// <param name="reason">Staff's note for the history, or null.</param>
    [Alias("renew"), Idempotent]
    Task<RenewalOutcome> RenewAsync(PermitTerm term, Guid? importId, int importSize, string? reason = null);

    /// <summary>Removes the term that starts on this day, if there is one.</summary>
    /// <returns>False if it is the permit's only term, which stays.</returns>
    [Alias("remove-term"), Idempotent]
    Task<bool> RemoveTermAsync(DateOnly starts);

    /// <summary>
    /// Withdraws the permit and revokes its certificate, or reinstates the permit. A withdrawal outlasts corrections,
    /// imports and new versions from the source.
    /// </summary>
    /// <param name="reason">Staff's note for the history, or null. A repeated call keeps the first reason.</param>
    [Alias("set-withdrawn"), Idempotent]
    Task SetWithdrawnAsync(bool isWithdrawn, string? reason = null);

    /// <summary>
    /// Ends the sheets and links of a permit that has no source, by giving it a new check code. Its birth date no longer
    /// passes the public check.
    /// </summary>
    /// <param name="checkCode">
    /// The code to replace, or null for none. If the permit has another, nothing changes.
    /// </param>
    [Alias("replace-sheet"), Idempotent]
    Task ReplaceSheetAsync(string? checkCode);

    /// <summary>Deletes the value of one of the office's own details, also from what an undo would restore.</summary>
    [Alias("remove-detail"), Idempotent]
    Task RemoveDetailAsync(string id);

    /// <summary>Records that an import lists the permit as it is, so that an earlier import's undo keeps it.</summary>
    [Alias("confirm-import"), Idempotent]
    Task ConfirmImportAsync(Guid importId);

    /// <summary>Deletes the permit if the import created it, or restores the values that the import replaced.</summary>
    /// <returns>False if the permit's current values do not come from this import.</returns>
    [Alias("undo-import"), Idempotent]
    Task<bool> UndoImportAsync(Guid importId);
}
