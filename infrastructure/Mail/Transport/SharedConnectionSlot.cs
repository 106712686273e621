namespace Actors.Mail;

/// <summary>
/// The right to the last of the cluster's three connections to the mail server. The queue uses it for long mailings, and
/// gives it up when the <see cref="DirectMailer"/> of any process asks for it.
/// </summary>
public sealed class SharedConnectionSlot : IDisposable
{
    /// <summary>Asks the queue to close its connection in this slot.</summary>
    internal const string SignalName = "mail-connection";

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);

    /// <summary>The lease excludes other processes, and this excludes other senders in this one.</summary>
    private readonly SemaphoreSlim _gate = new(initialCount: 1);
    private readonly MailLease _lease;
    private readonly SignalBus _signals;
    private readonly TimeProvider _time;
    private long _wantedUntilTimestamp = long.MinValue;

    public SharedConnectionSlot(LeaseStore leases, SignalBus signals, TimeProvider time)
    {
        _lease = new("mail-shared-connection", DirectMailer.Timeout, leases, time);
        _signals = signals;
        _time = time;

        var waitLength = (long)DirectMailer.Timeout.TotalSeconds * time.TimestampFrequency;
        signals[SignalName].Raised += (_, _) =>
            Volatile.Write(ref _wantedUntilTimestamp, time.GetTimestamp() + waitLength);
    }

    /// <summary>Whether a direct email may be waiting for the slot.</summary>
    internal bool IsWanted => _time.GetTimestamp() < Volatile.Read(ref _wantedUntilTimestamp);

    public void Dispose() => _gate.Dispose();

    /// <summary>Takes the slot for the queue, unless it is in use or wanted.</summary>
    internal async Task<bool> TryTakeAsync(CancellationToken cancellationToken)
    {
        if (IsWanted || !await _gate.WaitAsync(TimeSpan.Zero, cancellationToken))
        {
            return false;
        }

        var isTaken = false;
        try
        {
            isTaken = await _lease.TryHoldAsync(cancellationToken);
            return isTaken;
        }
        finally
        {
            if (!isTaken)
            {
                _gate.Release();
            }
        }
    }

    /// <summary>Keeps a slot that was taken. Returns false if another process has taken it over.</summary>
    internal Task<bool> TryRenewAsync(CancellationToken cancellationToken) => _lease.TryHoldAsync(cancellationToken);

    /// <summary>Waits for the slot, and takes it for at most <see cref="DirectMailer.Timeout"/>.</summary>
    internal async Task TakeAsync(CancellationToken cancellationToken)
    {
        if (!await _gate.WaitAsync(TimeSpan.Zero, cancellationToken))
        {
            _signals.Publish(SignalName);
            await _gate.WaitAsync(cancellationToken);
        }

        try
        {
            while (
                !await _lease
                    .TryAcquireAsync(cancellationToken)
                    .WaitAsync(MailLease.DatabaseTimeout, _time, cancellationToken)
            )
            {
                _signals.Publish(SignalName);
                await Task.Delay(s_pollInterval, _time, cancellationToken);
            }
        }
        catch (Exception) when (cancellationToken.IsCancellationRequested)
        {
            _gate.Release();
            throw;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // The email may be about this outage. Without the database, the queue closes its connections.
        }
    }

    internal async Task ReleaseAsync()
    {
        await _lease.ReleaseAsync();
        _gate.Release();
    }
}
