namespace Actors.Permits;

/// <summary>Removes personal data from a report. It is a second interface of <see cref="IReportGrain"/>.</summary>
[Alias("actors.permits.report-admin"), Orleans.CodeGeneration.Version(1)]
public interface IReportAdminGrain : IGrainWithStringKey
{
    /// <summary>Removes the keys of dossiers that no longer exist. The counts and the revision do not change.</summary>
    [Alias("remove-missing-keys"), Idempotent]
    Task RemoveMissingKeysAsync();
}
