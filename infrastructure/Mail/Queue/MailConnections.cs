using Actors.Http;

namespace Actors.Mail;

/// <summary>
/// The queue's connections to the mail server, which stay open between emails. It is not thread-safe.
/// </summary>
/// <remarks>
/// Microsoft 365 allows an account three connections. Only the process with the queue's lease therefore opens any, and
/// its third is the <see cref="SharedConnectionSlot"/>. The lease is given up with the last connection, so that another
/// process gets its chance if this one cannot reach the mail server.
/// </remarks>
internal sealed class MailConnections(
    LeaseStore leases,
    SharedConnectionSlot sharedSlot,
    OutboundConnections outbound,
    MailIdentity identity,
    TimeProvider time
)
{
    public const int MaxCount = 3;

    private const int SharedSlot = MaxCount - 1;

    /// <summary>Shorter than the five minutes that a server should wait (RFC 5321, section 4.5.3.2.7).</summary>
    private static readonly TimeSpan s_idleTimeout = TimeSpan.FromMinutes(1);

    /// <summary>How long fewer connections are used after the mail server has objected.</summary>
    private static readonly TimeSpan s_reductionDuration = TimeSpan.FromMinutes(10);

    private readonly MailLease _lease = new("mail-queue", 4 * MailLease.RenewalInterval, leases, time);
    private readonly OAuthTokenCache _tokens = new(outbound, time);
    private readonly List<MailConnection> _open = [];
    private int _reducedCount = MaxCount;
    private long _reducedTimestamp;

    /// <summary>
    /// While one is, call <see cref="MaintainAsync"/> once per <see cref="MailLease.RenewalInterval"/>.
    /// </summary>
    public bool IsAnyOpen => _open.Count > 0;

    /// <summary>Whether another process was sending when this one last tried.</summary>
    public bool IsSendingElsewhere => _lease.IsHeldElsewhere;

    private int AllowedCount =>
        _reducedCount < MaxCount && time.GetElapsedTime(_reducedTimestamp) < s_reductionDuration
            ? _reducedCount
            : MaxCount;

    /// <summary>Returns a connection that is not busy, or null if there is none. It connects on first use.</summary>
    /// <param name="maxCount">The most connections to use at once.</param>
    public async Task<MailConnection?> FindFreeAsync(
        MailOptions server,
        int maxCount,
        CancellationToken cancellationToken
    )
    {
        var slot = 0;
        while (Find(slot) is { IsBusy: true })
        {
            slot++;
        }

        if (slot >= Math.Min(maxCount, AllowedCount) || !await _lease.TryHoldAsync(cancellationToken))
        {
            return null;
        }

        var hostName = identity.GetHostName(server);
        if (Find(slot) is { } kept)
        {
            if (kept.Session.IsFor(server) && kept.Session.HostName == hostName)
            {
                return kept;
            }

            await CloseAsync(kept);
        }

        if (slot == SharedSlot && !await sharedSlot.TryTakeAsync(cancellationToken))
        {
            return null;
        }

        _open.Add(
            new(slot, new SmtpSession(server, _tokens, outbound) { HostName = hostName })
            {
                LastUsedTimestamp = time.GetTimestamp(),
            }
        );
        return _open[^1];
    }

    /// <summary>Frees a connection after an attempt.</summary>
    /// <param name="result">The result, or null if the email was not sent.</param>
    public async Task ReturnAsync(MailConnection connection, SmtpResult? result)
    {
        connection.IsBusy = false;
        connection.LastUsedTimestamp = time.GetTimestamp();

        var mayBeTooMany = _open.Count > 1 && result is { Fault: MailFault.Busy, MayBeProvoked: false };
        if (connection.IsOneTooMany || mayBeTooMany)
        {
            _reducedCount = Math.Clamp(connection.Slot, 1, AllowedCount);
            _reducedTimestamp = time.GetTimestamp();
        }

        if (connection.Session.HasConnectFailed)
        {
            await CloseAsync(connection);
        }
    }

    /// <summary>
    /// Renews the leases, and closes the connections that are idle or that this process may not keep.
    /// </summary>
    /// <param name="keepsFirst">
    /// Whether emails are waiting for their turn, so that one connection stays signed in.
    /// </param>
    public async Task MaintainAsync(bool keepsFirst, CancellationToken cancellationToken)
    {
        var hasLease = IsAnyOpen && await _lease.TryHoldAsync(cancellationToken);
        var keepsShared =
            Find(SharedSlot) is not null && await sharedSlot.TryRenewAsync(cancellationToken) && !sharedSlot.IsWanted;
        foreach (var connection in _open.FindAll(candidate => !candidate.IsBusy))
        {
            var mayStay = hasLease && (connection.Slot != SharedSlot || keepsShared);
            var isIdle = time.GetElapsedTime(connection.LastUsedTimestamp) >= s_idleTimeout;
            if (mayStay && isIdle && keepsFirst && connection.Slot == 0)
            {
                await connection.Session.KeepAliveAsync(cancellationToken);
                connection.LastUsedTimestamp = time.GetTimestamp();
            }
            else if (!mayStay || isIdle)
            {
                await CloseAsync(connection);
            }
        }

        if (!IsAnyOpen)
        {
            await _lease.ReleaseAsync();
        }
    }

    /// <summary>Closes every connection. No email may be in progress.</summary>
    public async Task CloseAllAsync()
    {
        while (IsAnyOpen)
        {
            await CloseAsync(_open[^1]);
        }

        await _lease.ReleaseAsync();
    }

    private MailConnection? Find(int slot) => _open.Find(connection => connection.Slot == slot);

    private async Task CloseAsync(MailConnection connection)
    {
        _open.Remove(connection);
        await connection.Session.QuitAsync();
        connection.Session.Dispose();
        if (connection.Slot == SharedSlot)
        {
            await sharedSlot.ReleaseAsync();
        }
    }
}
