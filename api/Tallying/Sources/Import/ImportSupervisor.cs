using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Guards and audits the transfers and revocations of one import, like those that staff make.</summary>
internal sealed class ImportSupervisor(
    CampaignAccess access,
    IProgress<int>? progress,
    ReplacementService replacements,
    CampaignActions actions
) : IImportSupervisor
{
    private static readonly ImportProblem[] s_saveProblems =
    [
        AttendeeRowProblems.TicketRevoked,
        AttendeeRowProblems.TicketErased,
        AttendeeRowProblems.EditedDuringImport,
        AttendeeRowProblems.SessionCalledOff,
        AttendeeRowProblems.FollowsPermit,
        new(TallyProblems.SessionUnknown.Code, TallyProblems.SessionUnknown.Title),
        new(TallyProblems.CampaignUnknown.Code, TallyProblems.CampaignUnknown.Title),
        new(TallyProblems.OtherCampaign.Code, TallyProblems.OtherCampaign.Title),
        new(TallyProblems.CertificateTooLarge.Code, TallyProblems.CertificateTooLarge.Title),
        new(TallyProblems.BarcodeTaken.Code, TallyProblems.BarcodeTaken.Title),
    ];

    public async Task<PlannedRow> TransferAsync(PlannedRow row)
    {
        try
        {
            var id = await replacements.TransferCertificateAsync(
                access.Caller,
                access.Slug,
                row.CertificateId,
                row.ToEdit()
            );
            return row with { CertificateId = id };
        }
        catch (ProblemException exception) when (FindSaveProblem(exception.Problem.Code) is { } problem)
        {
            return row.Refuse(problem);
        }
    }

    public Task RunRevocationAsync(Guid certificate, Func<Task<RevokeStatus>> revoke) =>
        actions.RunAsync(
            access.Caller,
            TallyAudit.RevokeCertificate,
            access.Slug,
            Needs.Write | Needs.AnyState,
            $"{certificate}",
            _ => revoke()
        );

    public ImportProblem? FindProblem(SaveCertificateOutcome outcome) =>
        TallyProblems.FromOutcome(outcome) is { } refusal
            ? FindSaveProblem(refusal.Code) ?? new(refusal.Code, refusal.Title)
            : null;

    public void ReportProgress(int savedRows) => progress?.Report(savedRows);

    private static ImportProblem? FindSaveProblem(string code) =>
        Array.Find(s_saveProblems, known => known.Code == code);
}
