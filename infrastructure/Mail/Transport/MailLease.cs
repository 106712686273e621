namespace Actors.Mail;

/// <summary>
/// This process's hold on some of the cluster's connections to the mail server. It is not thread-safe.
/// </summary>
internal sealed class MailLease(string name, TimeSpan duration, LeaseStore leases, TimeProvider time)
{
    public static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(5);

    /// <summary>How long an email about a database outage, or a shutdown, waits for the database.</summary>
    public static readonly TimeSpan DatabaseTimeout = TimeSpan.FromSeconds(3);

    private long? _askedTimestamp;
    private bool _isHeld;

    /// <summary>Whether another process had the lease when this one last asked.</summary>
    public bool IsHeldElsewhere => _askedTimestamp is not null && !_isHeld;

    /// <summary>Acquires or renews the lease. It asks the database once per <see cref="RenewalInterval"/>.</summary>
    public async Task<bool> TryHoldAsync(CancellationToken cancellationToken) =>
        _askedTimestamp is { } asked && time.GetElapsedTime(asked) < RenewalInterval
            ? _isHeld
            : await TryAcquireAsync(cancellationToken);

    public async Task<bool> TryAcquireAsync(CancellationToken cancellationToken)
    {
        var timestamp = time.GetTimestamp();
        _isHeld = await leases.TryAcquireAsync(name, duration, cancellationToken);
        _askedTimestamp = timestamp;
        return _isHeld;
    }

    /// <summary>Gives the lease up, if this process has it. During a database outage, it ends by itself.</summary>
    public async Task ReleaseAsync()
    {
        if (_isHeld)
        {
            _isHeld = false;
            _askedTimestamp = null;
            await leases
                .ReleaseAsync(name, CancellationToken.None)
                .WaitAsync(DatabaseTimeout, time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
