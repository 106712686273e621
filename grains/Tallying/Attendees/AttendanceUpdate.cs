namespace Actors.Tallying;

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
    /// How many certificates and scans a batch should load. Each attendee is loaded with all their scans, so attendees
    /// with long histories need smaller batches.
    /// </summary>
    private const int TargetRowsPerBatch = 2_000;

    private readonly HashSet<Guid> _indexedCertificates = [];
    private int _batchCount;

    public string Campaign => campaign;

    public long EndPosition => endPosition;

    /// <summary>The maximum number of changed certificates in the next batch.</summary>
    public int ChangeBatchSize { get; private set; } = SmallBatchSize;

    /// <summary>The maximum number of scanned certificates in the next batch.</summary>
    public int ScanBatchSize =>
        _batchCount < MaxSmallBatches ? Math.Min(SmallBatchSize, ChangeBatchSize) : ChangeBatchSize;

    /// <summary>
    /// Returns whether this update has already written the certificate's row in the attendee list. If so, the row
    /// includes all of the certificate's scans up to <see cref="EndPosition"/>.
    /// </summary>
    public bool HasIndexed(Guid certificate) => _indexedCertificates.Contains(certificate);

    /// <summary>Records a batch that has been written.</summary>
    public void RecordIndexedBatch(IEnumerable<Guid> certificates, List<Attendee> attendees)
    {
        _indexedCertificates.UnionWith(certificates);
        _batchCount++;
        if (attendees.Count > 0)
        {
            var rowsPerAttendee = 1 + attendees.Average(attendee => attendee.Rows.Count);
            ChangeBatchSize = Math.Clamp((int)(TargetRowsPerBatch / rowsPerAttendee), 1, LargeBatchSize);
        }
    }
}
