namespace Actors.Tallying.Events;

/// <summary>Appends rows to the scan log with group commit, and adds them to the <see cref="LogTailCache"/>.</summary>
internal sealed class LogWriter : IDisposable
{
    private const int RowsPerCommit = 1_000;

    /// <summary>
    /// The minimum time between two commits while other processes use the same counter. Without it, each added silo
    /// would split the same scans into more and smaller commits, which wait for each other's lock.
    /// </summary>
    private static readonly TimeSpan s_contendedCommitInterval = TimeSpan.FromMilliseconds(10);

    private readonly string? _campaign;
    private readonly Tables _tables;
    private readonly LogTailCache _tails;
    private readonly ChangedCampaigns _changed;
    private readonly TimeProvider _time;
    private readonly Batcher<(TallyRow Row, object?[] Values), long?> _batcher;

    // Only this writer has used the counter between these two positions.
    private long _ownRowsStart;
    private long _lastPosition;

    /// <summary>When the last commit began, if the next one has to wait for the interval.</summary>
    private long? _contendedAt;

    /// <param name="campaign">The campaign of all the rows, or null if the writer serves every campaign.</param>
    public LogWriter(string? campaign, Tables tables, LogTailCache tails, ChangedCampaigns changed, TimeProvider time)
    {
        _campaign = campaign;
        _tables = tables;
        _tails = tails;
        _changed = changed;
        _time = time;
        _batcher = new(WriteAsync, RowsPerCommit, WaitForIntervalAsync);
    }

    /// <param name="values">The row's values for <see cref="TallyLog.ColumnDefinitions"/>.</param>
    /// <returns>The row's position, or null if it is a duplicate.</returns>
    public Task<long?> AppendAsync(TallyRow row, object?[] values) => _batcher.AddAsync((row, values));

    /// <summary>Flushes the pending appends.</summary>
    public void Dispose() => _batcher.Dispose();

    /// <remarks>It uses real time, because an append must not wait for a test to advance its clock.</remarks>
    private async Task WaitForIntervalAsync()
    {
        if (_contendedAt is not { } startedAt)
        {
            return;
        }

        var remaining = s_contendedCommitInterval - TimeProvider.System.GetElapsedTime(startedAt);
        if (remaining > TimeSpan.Zero)
        {
            await Task.Delay(remaining, TimeProvider.System);
        }
    }

    private async Task<long?[]> WriteAsync(List<(TallyRow Row, object?[] Values)> rows)
    {
        var startedAt = TimeProvider.System.GetTimestamp();

        // Read this before the insert. Afterwards, the tail can already have later rows of other processes.
        var knownEnd = _campaign is null ? _lastPosition : Math.Max(_lastPosition, _tails.GetKnownEnd(_campaign));
        var written = await _tables.ForBatches.InsertAsync(
            new AppendBatch(
                PartitionedLog.Counter,
                LogPositionCounter.GetPositionAt(_time.GetUtcNow()),
                "tally_event",
                "id",
                TallyLog.ColumnDefinitions,
                "ON CONFLICT DO NOTHING",
                rows.ConvertAll(row => row.Values)
            )
            {
                Partition = _campaign,
            }
        );
        if (written.PreviousPosition < knownEnd)
        {
            _tables.ThrowDatabaseReplaced("its log ends before a position that this process has already seen");
        }

        var isContended = written.PreviousPosition != _lastPosition;
        if (isContended)
        {
            _ownRowsStart = written.PreviousPosition;
        }

        _lastPosition = written.LastPosition;
        _contendedAt = isContended && rows.Count < RowsPerCommit ? startedAt : null;

        long?[] positions = [.. written.Positions];
        var stored = rows.Zip(positions, (row, position) => row.Row with { Position = position ?? 0 })
            .Where(row => row.Position > 0)
            .GroupBy(row => row.Scan.Campaign, row => new LogTailRow(row.Position, [.. row.ToEvents()]));
        foreach (var campaign in stored)
        {
            _tails.AddOwnRows(campaign.Key, _ownRowsStart, [.. campaign]);
            _changed.AddScans(campaign.Key, campaign.Count());
        }

        _tables.Signals.Publish(TallySignals.Scans);
        return positions;
    }
}
