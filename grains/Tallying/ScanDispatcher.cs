namespace Actors.Tallying;

/// <summary>
/// Dispatches a batch of scans to their certificate grains. Different certificates are called concurrently. The scans
/// of one certificate are sent in time order, so that they do not displace each other and an undo follows its target.
/// </summary>
internal sealed partial class ScanDispatcher(
    IGrainFactory grains,
    ITallyLog tallyLog,
    TimeProvider time,
    TallyingOptions options,
    ILogger logger
)
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromMilliseconds(50);

    /// <summary>Returns the responses by event and certificate. Scans that failed or timed out are omitted.</summary>
    public async Task<Dictionary<(Guid Event, Guid Certificate), ScanResponse>> DecideAsync(
        IReadOnlyList<ReceivedScan> scans
    )
    {
        var responses = new Dictionary<(Guid Event, Guid Certificate), ScanResponse>(scans.Count);
        if (scans is [var only])
        {
            if (await DecideAsync(only) is { } response)
            {
                responses[only.Key] = response;
            }

            return responses;
        }

        var certificates = new Queue<IEnumerable<ReceivedScan>>(
            scans
                .GroupBy(received => received.Certificate)
                .Select(group =>
                    group
                        .OrderBy(received => received.Scan.Time)
                        .ThenBy(received => received.Scan.Type)
                        .ThenBy(received => received.Scan.EventId)
                )
        );
        await Task.WhenAll(
            Enumerable
                .Range(0, Math.Min(options.FanOut, certificates.Count))
                .Select(_ => RunWorkerAsync(certificates, responses))
        );
        return responses;
    }

    private async Task RunWorkerAsync(
        Queue<IEnumerable<ReceivedScan>> certificates,
        Dictionary<(Guid Event, Guid Certificate), ScanResponse> responses
    )
    {
        while (certificates.TryDequeue(out var scans))
        {
            foreach (var received in scans)
            {
                if (await DecideAsync(received) is not { } response)
                {
                    // Skip this certificate's remaining scans, which would probably time out too.
                    break;
                }

                responses[received.Key] = response;
            }
        }
    }

    private async Task<ScanResponse?> DecideAsync(ReceivedScan received)
    {
        var startedAt = time.GetTimestamp();
        while (true)
        {
            try
            {
                var deciding =
                    received.Scan.Type == TallyEventType.Refused
                        ? AppendRefusedAsync(received)
                        : grains.GetCertificateGrain(received.Certificate).ScanAsync(received.Scan);
                return await deciding.WaitAsync(options.CallTimeout - time.GetElapsedTime(startedAt), time);
            }
            catch (Exception exception)
                when (exception is not (OutOfMemoryException or IOException or TimeoutException)
                    && time.GetElapsedTime(startedAt) + s_retryDelay < options.CallTimeout
                )
            {
                // The grain's silo is probably stopping or has failed, and the grain will be reactivated elsewhere.
                // Retrying is safe because scans are deduplicated by event ID.
                await Task.Delay(s_retryDelay, TimeProvider.System);
            }
            catch (Exception exception) when (exception is not OutOfMemoryException)
            {
                // The outcome is unknown. The reader page keeps the scan and uploads it again.
                LogUnconfirmed(exception, new MaskedUuid(received.Certificate), received.Scan.EventId);
                return null;
            }
        }
    }

    /// <summary>
    /// Appends a refused scan directly to the log, without a sequence number, because its certificate may not exist.
    /// </summary>
    private async Task<ScanResponse> AppendRefusedAsync(ReceivedScan received)
    {
        var decision = new ScanDecision(received.Problem, First: null, Displaced: null);
        var row = new TallyRow(received.Certificate, Number: null, received.Scan, decision, Visit: null);
        var position = await tallyLog.AppendAsync(row);
        var wrongDirection = DirectionRules.IsRefusal(received.Scan.Type, received.Problem);
        if (wrongDirection && position is null)
        {
            // A retry can get a later corrected time, at which the direction differs. The original decision stands.
            var original = await tallyLog.FindAsync(received.Scan.EventId);
            if (original is { Number: not null } && original.Certificate == received.Certificate)
            {
                var returning = VisitRules.IsReturn(original.Decision, original.Visit);
                return new ScanResponse(original.Decision, Place: null, returning);
            }
        }

        return new ScanResponse(decision, position, WrongDirection: wrongDirection);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Certificate {Certificate} did not decide event {EventId}. The reader will retry the scan."
    )]
    private partial void LogUnconfirmed(Exception exception, MaskedUuid certificate, Guid eventId);
}

/// <summary>An uploaded scan after time correction and the direction check.</summary>
/// <param name="Problem">For a refused scan, the reason why it was rejected.</param>
internal sealed record ReceivedScan(Guid Certificate, Scan Scan, ScanOutcome Problem)
{
    /// <summary>The key within a batch. It includes the certificate because a faulty page may reuse an ID.</summary>
    public (Guid Event, Guid Certificate) Key => (Scan.EventId, Certificate);

    public static ReceivedScan Create(
        ReaderInfo reader,
        ScanReport report,
        DateTimeOffset now,
        TimeSpan offset,
        DateTimeOffset? notBefore
    )
    {
        var scan = new Scan(
            report.EventId,
            reader.Id,
            reader.Name,
            reader.Campaign,
            TimeCorrection.ToMicroseconds(TimeCorrection.Correct(report.ReaderTime, offset, now, notBefore)),
            report.Type,
            report.RelatedEventId,
            TimeCorrection.ToMicroseconds(report.ReaderTime),
            offset,
            now,
            notBefore,
            report.Offline,
            reader.Gate,
            EntryOnly: reader.Direction == ReaderDirection.Entry
        );
        return DirectionRules.Allows(reader, scan.Type, scan.Time)
            ? new(report.CertificateId, scan, report.Problem)
            : new(report.CertificateId, scan with { Type = TallyEventType.Refused }, DirectionRules.Refusal);
    }
}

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

/// <summary>
/// Corrects scan times for the reader's clock skew. The corrected time is the reader's time plus the clock offset at
/// upload, clamped between the reader's last sync and the time of receipt, so that a wrong clock cannot backdate a
/// scan.
/// </summary>
internal static class TimeCorrection
{
    /// <summary>Returns the silo's clock minus the reader's clock, or zero if the reader sent no time.</summary>
    public static TimeSpan GetOffset(DateTimeOffset received, DateTimeOffset? readerNow) =>
        readerNow is { } now ? received - now : TimeSpan.Zero;

    public static DateTimeOffset Correct(
        DateTimeOffset readerTime,
        TimeSpan offset,
        DateTimeOffset received,
        DateTimeOffset? lastSync
    )
    {
        // Both values are at most 10,000 years, so the sum cannot overflow.
        var ticks = readerTime.UtcTicks + offset.Ticks;
        var floor = lastSync?.UtcTicks ?? 0;
        return new DateTimeOffset(Math.Min(Math.Max(ticks, floor), received.UtcTicks), TimeSpan.Zero);
    }

    /// <summary>Truncates to microseconds, which all stores preserve, so that times survive a round trip.</summary>
    public static DateTimeOffset ToMicroseconds(DateTimeOffset time) =>
        new(time.UtcTicks - time.UtcTicks % TimeSpan.TicksPerMicrosecond, TimeSpan.Zero);
}

/// <summary>Derives conflicts from log rows. A conflict is two scans that both admitted one certificate.</summary>
internal static class Conflicts
{
    /// <summary>Returns the conflict that a duplicate scan caused, or null if either scan was undone.</summary>
    /// <param name="byRelated">The undo and resolve rows, by the ID of their target scan.</param>
    public static ConflictInfo? Describe(TallyRow duplicate, ILookup<Guid?, TallyRow> byRelated)
    {
        var scan = duplicate.Scan;
        var first = duplicate.Decision.First!;
        var later = duplicate.Decision.Displaced
            ?? new FirstScan(scan.EventId, scan.ReaderId, scan.ReaderName, scan.Time);
        var isUndone = byRelated[first.EventId]
            .Concat(byRelated[later.EventId])
            .Any(row => row.Scan.Type == TallyEventType.Undo);
        if (isUndone)
        {
            return null;
        }

        var resolvedAt = byRelated[later.EventId].FirstOrDefault()?.Scan.Time;
        return new ConflictInfo(duplicate.Certificate, first, later, resolvedAt);
    }

    /// <summary>
    /// Returns a notification for each of the two readers if a duplicate was scanned offline or displaced the first
    /// scan. Each notification names that reader's own scan. Other duplicates were already rejected at the door.
    /// </summary>
    public static IEnumerable<(Guid Reader, ScanConflict Conflict)> GetNotifications(TallyRow row, TimeSpan lateAfter)
    {
        var scan = row.Scan;
        if (row.Decision is not { Outcome: ScanOutcome.Duplicate, First: { } first })
        {
            return [];
        }

        // Older clients do not flag offline scans, so a long upload delay also counts as offline.
        var wasOffline = scan.Offline || scan.ReceivedAt - scan.Time > lateAfter;

        // The conflicting scan is the displaced one, or otherwise the first scan.
        var other = row.Decision.Displaced ?? (wasOffline ? first : null);
        if (other is null || other.ReaderId == scan.ReaderId)
        {
            return [];
        }

        return
        [
            (other.ReaderId, new ScanConflict(other.EventId, row.Certificate, first)),
            (scan.ReaderId, new ScanConflict(scan.EventId, row.Certificate, first)),
        ];
    }
}
