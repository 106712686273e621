namespace Actors.Tallying.Attendees;

/// <summary>
/// Tracks the progress of bringing one campaign's lists of attendees and conflicts up to date.
/// <see cref="AttendanceIndex"/> does this work in batches.
/// </summary>
/// <param name="endPosition">The log position of the campaign's last scan when the update started.</param>
internal sealed class AttendanceUpdate(string campaign, long endPosition)
{
    /// <summary>Batches start small because, on SQLite, new scans must wait while a batch is written.</summary>
    private const int SmallBatchSize = 25;
    private const int MaxSmallBatches = 40;
    private const int LargeBatchSize = 200;

    /// <summary>
    /// How many certificates and scans a batch should load. A changed certificate is loaded with all its scans, so long
    /// histories need smaller batches.
    /// </summary>
    public const int TargetRowsPerBatch = 2_000;

    private readonly HashSet<Guid> _rebuiltCertificates = [];
    private AttendanceCursor? _lastCursor;
    private int _batchCount;

    public string Campaign => campaign;

    public long EndPosition => endPosition;

    /// <summary>The scans that were read last. A page lasts for many batches, which would otherwise each read it.</summary>
    public ScanPage? ScanPage { get; set; }

    /// <summary>The maximum number of changed certificates in the next batch.</summary>
    public int ChangeBatchSize { get; private set; } = SmallBatchSize;

    /// <summary>The maximum number of scanned certificates in the next batch.</summary>
    public int ScanBatchSize { get; private set; } = ChangedCampaigns.ScanBatchSize;

    /// <summary>Whether most certificates of the last batch had no scans, as after an import.</summary>
    public bool HasFewScans { get; private set; }

    /// <summary>Whether the last batch was written. It is not if another update has moved the cursor first.</summary>
    public bool HasWrittenBatch { get; private set; }

    /// <summary>
    /// Returns whether this update has indexed the certificate from its whole history. If so, the tables already
    /// include all of its scans up to <see cref="EndPosition"/>.
    /// </summary>
    public bool HasRebuilt(Guid certificate) => _rebuiltCertificates.Contains(certificate);

    /// <summary>Records the cursor from which the next batch starts.</summary>
    public void StartBatch(AttendanceCursor from)
    {
        HasWrittenBatch = false;
        if (from != _lastCursor)
        {
            // Another update has written a batch. It may have applied an old scan again, and then the scans that follow
            // it must not be skipped.
            _rebuiltCertificates.Clear();
        }
    }

    /// <summary>Records a batch that has been written.</summary>
    public void RecordIndexedBatch(AttendanceCursor to, List<AttendeeChange> changes)
    {
        _lastCursor = to;
        HasWrittenBatch = true;
        _batchCount++;
        foreach (var attendee in changes.Where(change => change.IsRebuild).Select(change => change.Attendee))
        {
            _rebuiltCertificates.UnionWith(attendee.Rows.Select(row => row.Certificate));
        }

        if (changes.Count > 0)
        {
            var rowsPerAttendee = 1 + changes.Average(change => change.Attendee.Rows.Count);
            var unscanned = changes.Count(change =>
                change.Attendee.Rows.All(row => row.Scan.Type is TallyEventType.Revoked)
            );
            HasFewScans = unscanned * 2 > changes.Count;
            ChangeBatchSize = Math.Clamp((int)(TargetRowsPerBatch / rowsPerAttendee), 1, LargeBatchSize);
            ScanBatchSize =
                _batchCount < MaxSmallBatches
                    ? Math.Min(ChangedCampaigns.ScanBatchSize, ChangeBatchSize)
                    : ChangeBatchSize;
        }
    }
}
