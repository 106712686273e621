namespace Actors.Tallying.Doors;

/// <summary>
/// Tracks when a reader last finished uploading all its scans. Scans that it uploads afterwards cannot be backdated to
/// before that time.
/// </summary>
/// <remarks>
/// An upload can have several batches. <see cref="LastSyncAt"/> advances only after the last batch, and only if every
/// scan was confirmed. If it advanced earlier, the scans still to be uploaded would look backdated. An upload that
/// lasts longer than <see cref="s_maxUploadDuration"/> is treated as finished.
/// </remarks>
internal sealed class LastSyncTracker
{
    /// <summary>
    /// Enough for a long backlog on a slow network. Without a limit, a reader could backdate scans forever by never
    /// finishing its upload.
    /// </summary>
    private static readonly TimeSpan s_maxUploadDuration = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan s_saveInterval = TimeSpan.FromSeconds(10);

    private DateTimeOffset _savedLastSync;
    private DateTimeOffset? _firstBatchAt;
    private bool _areAllScansConfirmed = true;

    /// <summary>
    /// Whether <see cref="LastSyncAt"/> has been set. If not, load it from storage and call <see cref="SetLastSync"/>.
    /// </summary>
    public bool IsInitialized { get; private set; }

    /// <summary>The time of the last complete sync, or null if there has been none.</summary>
    public DateTimeOffset? LastSyncAt { get; private set; }

    /// <summary>
    /// Like <see cref="LastSyncAt"/>, but it ignores uploads that were only treated as finished. It is the limit for
    /// scans that report the door's answer. After an interrupted upload, yesterday's entries must keep their day.
    /// </summary>
    public DateTimeOffset? LastFinishedSyncAt { get; private set; }

    public void SetLastSync(DateTimeOffset? last)
    {
        LastSyncAt = last;
        LastFinishedSyncAt = last;
        IsInitialized = true;
    }

    /// <summary>
    /// Records the arrival of a batch of scans. Returns the earliest scan time to accept in this batch, or null if
    /// there is no limit.
    /// </summary>
    public DateTimeOffset? BeginBatch(DateTimeOffset received)
    {
        if (_firstBatchAt is { } begun && received - begun > s_maxUploadDuration)
        {
            LastSyncAt = _areAllScansConfirmed ? begun : LastSyncAt;
            _firstBatchAt = null;
            _areAllScansConfirmed = true;
        }

        _firstBatchAt ??= received;
        return LastSyncAt;
    }

    public void EndBatch(DateTimeOffset received, bool hasMoreBatches, bool areAllScansConfirmed)
    {
        _areAllScansConfirmed &= areAllScansConfirmed;
        if (hasMoreBatches)
        {
            return;
        }

        if (_areAllScansConfirmed)
        {
            SetLastSync(received);
        }

        _firstBatchAt = null;
        _areAllScansConfirmed = true;
    }

    /// <summary>Returns the time to store so that it survives a deactivation, or null if none is due.</summary>
    public DateTimeOffset? TakeTimeToSave()
    {
        if (LastFinishedSyncAt is not { } finishedAt || (finishedAt - _savedLastSync).Duration() < s_saveInterval)
        {
            return null;
        }

        _savedLastSync = finishedAt;
        return finishedAt;
    }
}
