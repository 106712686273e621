namespace Actors.Permits;

/// <summary>
/// Computes and emails one department's report for one month. The grain key is a <see cref="ReportKey"/>.
/// </summary>
[Alias("actors.permits.report")]
public interface IReportGrain : IGrainWithStringKey
{
    /// <summary>
    /// Recomputes the report and stores a new revision if it changed. The result is durable when the call returns.
    /// </summary>
    /// <param name="groupLabel">The department's display name.</param>
    [Alias("compute"), Idempotent]
    Task<ReportInfo> ComputeAsync(string groupLabel);

    /// <summary>Queues the stored report for email delivery. Each revision is sent only once.</summary>
    /// <returns>The report's status, or null if it has not been computed yet.</returns>
    [Alias("mail"), Idempotent]
    Task<ReportInfo?> MailAsync();

    /// <summary>Removes the keys of dossiers that no longer exist. The counts and the revision do not change.</summary>
    [Alias("remove-missing-keys"), Idempotent]
    Task RemoveMissingKeysAsync();
}
