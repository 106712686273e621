namespace Actors.Api.Operations;

/// <summary>Finds and confirms the loss of data after a restore or a failover.</summary>
public sealed class DataLossService(EpochStore epochs, StaffActions actions)
{
    /// <summary>Returns the loss that an administrator has yet to confirm, or null. All staff may see it.</summary>
    public async Task<DataLoss?> FindUnconfirmedAsync(CancellationToken cancellationToken) =>
        await epochs.FindLossAsync(cancellationToken) is { IsUnconfirmed: true } loss ? loss : null;

    /// <param name="id">The loss that the caller has seen. A later one stays unconfirmed.</param>
    public Task ConfirmLossAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PlatformAudit.ConfirmLoss, Scopes.Admin, "", async () =>
            await epochs.ConfirmLossAsync(id, cancellationToken) ? id : throw new ProblemException(Problem.NotFound)
        );
}
