namespace Actors.Tallying;

/// <summary>
/// Tracks the time of a reader's last complete sync. Scans that the reader uploads afterwards cannot be dated earlier
/// than this time.
/// </summary>
/// <remarks>
/// A sync can consist of several batches, and the time advances only after the last one, or after <c>maxSpan</c>.
/// Otherwise the offline scans in the second batch would be dated after the arrival of the first batch. The time also
/// advances only if every scan was stored, because unconfirmed scans are uploaded again and must keep their times.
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

    /// <summary>
    /// Starts a batch. Returns the earliest time that its scans can be given, or null if there is no limit.
    /// </summary>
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
