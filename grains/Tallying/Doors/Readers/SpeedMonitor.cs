namespace Actors.Tallying.Doors;

/// <summary>
/// Raises a warning if a reader scans faster than people can walk, and keeps its <see cref="RefusalAllowance"/>. Each
/// reader grain has its own.
/// </summary>
internal sealed partial class SpeedMonitor(
    SpeedWarningStore speedWarnings,
    IOptions<TallyingOptions> options,
    TimeProvider time,
    ILogger<SpeedMonitor> logger
)
{
    private const int MaxSpeedWarningAttempts = 3;

    private static readonly TimeSpan s_speedWarningInterval = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_speedWarningRetryDelay = TimeSpan.FromSeconds(1);

    private readonly ScanSpeedRule _passageRule = new(options.Value.MaxPassagesPerMinute);
    private readonly ScanSpeedRule _refusalRule = new(options.Value.MaxPassagesPerMinute);
    private readonly RefusalAllowance _allowance = new(options.Value.MaxPassagesPerMinute);
    private DateTimeOffset _nextSpeedWarningAt;

    /// <summary>The write of a warning that is in progress, or a completed task.</summary>
    public Task PendingWrite { get; private set; } = Task.CompletedTask;

    /// <summary>Records a time at which the reader had nothing left to upload.</summary>
    public void MarkCaughtUp(DateTimeOffset at)
    {
        _passageRule.MarkCaughtUp(at);
        _refusalRule.MarkCaughtUp(at);
    }

    /// <summary>Returns the value of <see cref="Scan.IsOverAllowance"/> for the next batch.</summary>
    public bool IsOverAllowance(ReaderInfo reader, DateTimeOffset now) => _allowance.IsUsedUp(reader.CreatedAt, now);

    public async Task DismissAsync(ReaderInfo reader)
    {
        // Let a write in progress finish first. Otherwise it could bring the warning back.
        await PendingWrite;
        await speedWarnings.DeleteAsync(reader.Campaign, ReaderRules.GetPublicId(reader.Id), CancellationToken.None);
        _passageRule.Reset(time.GetUtcNow());
        _refusalRule.Reset(time.GetUtcNow());
        _nextSpeedWarningAt = default;
    }

    /// <summary>Counts the rows that a batch has added to the scan log. It does not wait for any write.</summary>
    public void Check(
        ReaderInfo reader,
        SyncScans command,
        List<ReceivedScan> scans,
        Dictionary<(Guid Event, Guid Certificate), ScanResponse> responses,
        DateTimeOffset now
    )
    {
        MarkCaughtUp(reader.CreatedAt);
        MarkCaughtUp(reader.ValidityStart ?? DateTimeOffset.MinValue);
        var isTooFast = false;
        var hasOldScans = false;
        foreach (var received in scans)
        {
            var scan = received.Scan;
            hasOldScans |= now.UtcTicks - (scan.ReaderTime.UtcTicks + scan.Offset.Ticks) > TimeSpan.TicksPerMinute;
            if (responses.GetValueOrDefault(received.Key) is not { Position: not null } response)
            {
                isTooFast |= scan.IsOverAllowance;
                continue;
            }

            var changesPresence = ChangesPresence(response);
            if (!changesPresence)
            {
                _allowance.AddRow();
            }

            // Do not use the corrected time. The correction can move a whole backlog to the same instant.
            var scannedAt = scan.Answer == ScanAnswer.Ask ? now : scan.ReaderTime;
            var rule = changesPresence ? _passageRule : _refusalRule;
            isTooFast |= received.Loss is { } loss
                ? rule.AddResentPassage(scannedAt, loss.Duration)
                : rule.AddPassage(scannedAt, now);
        }

        // A client need not say whether its backlog continues. Assume that it does after a batch with old scans.
        var isLastBatch = command is { Relayed: false, More: false, Unsent: null or 0 };
        if (isLastBatch && !hasOldScans && responses.Count == scans.Count)
        {
            MarkCaughtUp(now);
        }

        if (isTooFast && now >= _nextSpeedWarningAt && PendingWrite.IsCompleted)
        {
            _nextSpeedWarningAt = now + s_speedWarningInterval;
            var warning = new SpeedWarning(reader.Campaign, ReaderRules.GetPublicId(reader.Id), reader.Name, now);
            LogTooFast(warning.ReaderId, warning.Campaign, options.Value.MaxPassagesPerMinute);
            PendingWrite = SaveSpeedWarningAsync(warning);
        }
    }

    /// <summary>Undos count too, because undoing genuine entries makes their tickets usable again.</summary>
    private static bool ChangesPresence(ScanResponse response) =>
        response
            is { Stored: { Type: TallyEventType.Seen, IsPassage: true } }
                or { Decision.Effect: ScanEffect.CheckedOut or ScanEffect.CheckInUndone or ScanEffect.CheckOutUndone };

    private async Task SaveSpeedWarningAsync(SpeedWarning warning)
    {
        for (var attempt = 0; attempt < MaxSpeedWarningAttempts; attempt++)
        {
            try
            {
                await speedWarnings.SaveAsync(warning, CancellationToken.None);
                return;
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                LogSpeedWarningNotSaved(exception, warning.ReaderId);
                await Task.Delay(s_speedWarningRetryDelay, TimeProvider.System);
            }
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Reader {ReaderId} of campaign {Campaign} recorded more than {Limit} passages or refusals per minute."
    )]
    private partial void LogTooFast(Guid readerId, string campaign, int limit);

    [LoggerMessage(Level = LogLevel.Warning, Message = "Failed to store the speed warning for reader {ReaderId}.")]
    private partial void LogSpeedWarningNotSaved(Exception exception, Guid readerId);
}
