namespace Actors.Tallying;

/// <summary>Tracks a reader's last complete sync, which is the lower bound for its corrected scan times.</summary>
/// <remarks>
/// All batches of one sync use the same bound, for at most <c>maxSpan</c>. Otherwise the second batch of a long offline
/// backlog would be dated after the arrival of the first. The bound advances only if every scan was stored, because
/// unconfirmed scans are uploaded again and must keep their times.
/// </remarks>
internal sealed class LastSyncTracker(TimeSpan maxSpan)
{
    private DateTimeOffset? _firstBatchAt;
    private bool _isComplete = true;

    /// <summary>Whether <see cref="Last"/> is initialized. If not, the caller must load it from storage.</summary>
    public bool IsInitialized { get; private set; }

    /// <summary>The time of the last complete sync, or null if there has been none.</summary>
    public DateTimeOffset? Last { get; private set; }

    public void SetLast(DateTimeOffset? last)
    {
        Last = last;
        IsInitialized = true;
    }

    /// <summary>Starts a batch and returns the lower bound for the times of its scans.</summary>
    public DateTimeOffset? BeginBatch(DateTimeOffset received)
    {
        if (_firstBatchAt is { } begun && received - begun > maxSpan)
        {
            EndBatch(begun, more: false, isComplete: true);
        }

        _firstBatchAt ??= received;
        return Last;
    }

    public void EndBatch(DateTimeOffset received, bool more, bool isComplete)
    {
        _isComplete &= isComplete;
        if (more)
        {
            return;
        }

        if (_isComplete)
        {
            SetLast(received);
        }

        _firstBatchAt = null;
        _isComplete = true;
    }
}
