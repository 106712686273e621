namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the withdrawal and the reinstatement of a permit.</summary>
internal sealed class PermitWithdrawalService(
    IGrainFactory grains,
    PermitRegisterService permits,
    HolderMailService holderMails,
    StaffActions actions
)
{
    /// <summary>If the holder is to be told but cannot be, it refuses before it withdraws.</summary>
    public Task WithdrawPermitAsync(
        Caller caller,
        string id,
        WithdrawPermitRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PermitAudit.WithdrawPermit,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(id),
            async () =>
            {
                ProblemException.ThrowIfInvalid(request);
                var permit = await permits.FindAsync(id, cancellationToken);
                if (request.NotifyHolder)
                {
                    holderMails.EnsureCanEmail(permit);
                }

                await grains.GetDossierGrain(permit.Record.Key).SetWithdrawnAsync(isWithdrawn: true, request.Reason);
                if (request.NotifyHolder)
                {
                    await holderMails.QueueWithdrawalAsync(permit);
                }

                return true;
            }
        );

    public Task ReinstatePermitAsync(
        Caller caller,
        string id,
        ReinstatePermitRequest request,
        CancellationToken cancellationToken
    ) =>
        actions.RunAsync(
            caller,
            PermitAudit.ReinstatePermit,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(id),
            async () =>
            {
                ProblemException.ThrowIfInvalid(request);
                var permit = await permits.FindAsync(id, cancellationToken);
                await grains.GetDossierGrain(permit.Record.Key).SetWithdrawnAsync(isWithdrawn: false, request.Reason);
                return true;
            }
        );
}
