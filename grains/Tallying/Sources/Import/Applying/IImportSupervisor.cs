using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>The caller's part in applying a plan: it audits withdrawals, words refusals and shows progress.</summary>
public interface IImportSupervisor
{
    /// <summary>Returns the row with the UUID of the new certificate, or refused.</summary>
    Task<PlannedRow> TransferAsync(PlannedRow row);

    /// <summary>Runs the revocation of a certificate, and audits it.</summary>
    Task RunRevocationAsync(Guid certificate, Func<Task<RevokeStatus>> revoke);

    /// <summary>Returns why a ticket was not saved, or null if it was.</summary>
    ImportProblem? FindProblem(SaveCertificateOutcome outcome);

    void ReportProgress(int savedRows);
}
