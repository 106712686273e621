namespace Actors.Api.Printing;

/// <summary>Ensures that only one API process reads the print mailbox.</summary>
internal sealed class MailboxLease(LeaseStore leases)
{
    /// <summary>The lease is renewed before each attachment, so it must outlast the processing of one.</summary>
    private static readonly TimeSpan s_leaseDuration = TimeSpan.FromMinutes(5);

    public async Task<bool> TryAcquireAsync(CancellationToken cancellationToken) =>
        await leases.TryAcquireAsync(MailboxOptions.Section, s_leaseDuration, cancellationToken);

    public async Task ReleaseAsync(CancellationToken cancellationToken)
    {
        try
        {
            await leases.ReleaseAsync(MailboxOptions.Section, cancellationToken);
        }
        catch (Exception exception) when (!Failures.IsCausedByInvalidItem(exception))
        {
            // An outage must not fail the shutdown. The lease then ends by itself.
        }
    }

    public async Task RenewAsync(CancellationToken cancellationToken)
    {
        if (!await TryAcquireAsync(cancellationToken))
        {
            throw new TimeoutException("Another API process has taken over the mailbox lease.");
        }
    }
}
