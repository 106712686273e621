namespace Actors.Api.Tallying.Doors;

/// <summary>
/// Sends one batch to its reader grain under one deadline. This is the only place that retries a reader's scans.
/// </summary>
/// <remarks>
/// Retries in several layers would multiply, and continue after the caller has given up. The grains get the deadline as
/// a cancellation token, so the processes' clocks need not agree. A waiting door's deadline is so short that an
/// overloaded silo looks the same as one that has stopped.
/// </remarks>
/// <param name="send">Calls <see cref="IReaderGrain.SyncAsync"/>.</param>
internal sealed class ScanBatch(
    Func<SyncScans, CancellationToken, Task<SyncOutcome>> send,
    SyncScans command,
    TimeProvider time
)
{
    /// <summary>The last response, with the best result of each scan so far. Null until the grain has responded.</summary>
    private SyncOutcome? _outcome;

    /// <summary>The indexes of the scans that are not part of any further attempt.</summary>
    private HashSet<int>? _settled;

    /// <summary>Returns one result per scan. Those that were not stored in time are unconfirmed.</summary>
    /// <exception cref="TimeoutException">The reader grain did not respond in time.</exception>
    public async Task<SyncOutcome> SendAsync(TimeSpan timeout)
    {
        try
        {
            // A client cannot cancel a batch. By disconnecting, it could hide stored scans from the speed monitor.
            return await Retry.ExecuteAsync(AttemptAsync, NeedsRetry, timeout, time, CancellationToken.None);
        }
        catch (Exception exception) when (_outcome is not null && Outages.IsOutage(exception))
        {
            return _outcome;
        }
    }

    /// <summary>
    /// Like <see cref="SendAsync"/>, but the remaining scans get a new deadline as long as the last one confirmed any.
    /// A client that resends everything after a partial result could otherwise never finish on a slow machine.
    /// </summary>
    public async Task<SyncOutcome> SendWhileProgressingAsync(TimeSpan timeout, CancellationToken cancellationToken)
    {
        while (true)
        {
            var outcome = await SendAsync(timeout);
            if (!NeedsRetry(outcome))
            {
                return outcome;
            }

            var confirmed = GetIndexes(index => outcome.Results[index].IsConfirmed);
            if (confirmed.Length <= (_settled?.Count ?? 0))
            {
                return outcome;
            }

            cancellationToken.ThrowIfCancellationRequested();
            _settled = [.. confirmed];
        }
    }

    private static bool NeedsRetry(SyncOutcome outcome) => outcome.Results.Any(static result => result.CanRetry);

    private async Task<SyncOutcome> AttemptAsync(CancellationToken deadline)
    {
        _outcome = _outcome is null ? await send(command, deadline) : await ResendAsync(_outcome, deadline);
        return _outcome;
    }

    private async Task<SyncOutcome> ResendAsync(SyncOutcome previous, CancellationToken deadline)
    {
        // A certificate's scans stay together, because the time correction orders them relative to each other.
        var scans = command.Events;
        var certificates = GetIndexes(index => previous.Results[index].CanRetry)
            .Select(index => scans[index].CertificateId)
            .ToHashSet();
        var indexes = GetIndexes(index =>
            certificates.Contains(scans[index].CertificateId) && _settled?.Contains(index) is not true
        );

        // Like relayed scans, a part of a batch must not finish the upload. Other scans may still be unconfirmed.
        var part = command with { Events = [.. indexes.Select(index => scans[index])], Relayed = true };
        var outcome = await send(part, deadline);
        if (outcome.Status != ReaderStatus.Usable)
        {
            return outcome;
        }

        var results = previous.Results.ToBuilder();
        foreach (var (index, result) in indexes.Zip(outcome.Results))
        {
            if (!results[index].IsConfirmed)
            {
                results[index] = result;
            }
        }

        return outcome with
        {
            Results = results.DrainToImmutable(),
        };
    }

    private int[] GetIndexes(Func<int, bool> predicate) =>
        [.. Enumerable.Range(0, command.Events.Length).Where(predicate)];
}
