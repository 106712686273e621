namespace Actors.Tallying;

/// <summary>
/// Has certificates decide scans: many certificates at a time, each one's scans one after the other and the earliest first, so
/// that scans of one synchronisation do not displace each other, and an undo comes after what it takes back.
/// </summary>
internal sealed partial class CertificateService(
    IGrainFactory grains,
    ITallyLog tallyLog,
    TimeProvider time,
    TallyingOptions options,
    ILogger log
)
{
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(50);

    /// <summary>The answers by event and certificate; what was not decided in time is missing.</summary>
    public async Task<Dictionary<(Guid Event, Guid Certificate), ScanAnswer>> DecideAsync(
        IReadOnlyList<ReceivedScan> scans
    )
    {
        var answers = new Dictionary<(Guid Event, Guid Certificate), ScanAnswer>(scans.Count);
        if (scans is [var only])
        {
            if (await DecideAsync(only) is { } answer)
            {
                answers[only.Key] = answer;
            }

            return answers;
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
                .Select(_ => WorkAsync(certificates, answers))
        );
        return answers;
    }

    private async Task WorkAsync(
        Queue<IEnumerable<ReceivedScan>> certificates,
        Dictionary<(Guid Event, Guid Certificate), ScanAnswer> answers
    )
    {
        while (certificates.TryDequeue(out var scans))
        {
            foreach (var received in scans)
            {
                if (await DecideAsync(received) is not { } answer)
                {
                    // the rest of this certificate's scans would only wait as long again
                    break;
                }

                answers[received.Key] = answer;
            }
        }
    }

    private async Task<ScanAnswer?> DecideAsync(ReceivedScan received)
    {
        for (var began = time.GetTimestamp(); ; )
        {
            try
            {
                var deciding =
                    received.Scan.Type == TallyEventType.Refused
                        ? KeepAsync(received)
                        : grains.GetCertificateGrain(received.Certificate).ScanAsync(received.Scan);
                return await deciding.WaitAsync(options.CallTimeout - time.GetElapsedTime(began), time);
            }
            catch (Exception e)
                when (e is not (OutOfMemoryException or IOException or TimeoutException)
                    && time.GetElapsedTime(began) + s_pause < options.CallTimeout
                )
            {
                // its silo is leaving, or gone: it is somewhere else in a moment, and an event that is asked twice is one
                await Task.Delay(s_pause, TimeProvider.System);
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                // whatever it was, nobody knows the decision now: the scan stays in the page, which hands it in again
                LogUnconfirmed(e, new Masked(received.Certificate), received.Scan.EventId);
                return null;
            }
        }
    }

    /// <summary>A code that the page refused by itself may name no certificate, so that its row has no number.</summary>
    private async Task<ScanAnswer> KeepAsync(ReceivedScan received)
    {
        var decision = new ScanDecision(received.Problem, First: null, Displaced: null);
        var row = new TallyRow(received.Certificate, Number: null, received.Scan, decision, Visit: null);
        var place = await tallyLog.AppendAsync(row);
        var wrongDirection = DirectionRules.IsRefusal(received.Scan.Type, received.Problem);
        if (wrongDirection && place is null)
        {
            // A retry can be corrected to a later time than the original, which keeps its answer.
            var original = await tallyLog.FindAsync(received.Scan.EventId);
            if (original is { Number: not null } && original.Certificate == received.Certificate)
            {
                var returning = VisitRules.IsReturn(original.Answer, original.Visit);
                return new ScanAnswer(original.Answer, Place: null, returning);
            }
        }

        return new ScanAnswer(decision, place, WrongDirection: wrongDirection);
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Certificate {Certificate} did not decide event {EventId}; its page hands it in again."
    )]
    private partial void LogUnconfirmed(Exception error, Masked certificate, Guid eventId);
}

/// <summary>A scan that a page handed in.</summary>
/// <param name="Problem">Of a code that the page refused by itself, why.</param>
internal sealed record ReceivedScan(Guid Certificate, Scan Scan, ScanOutcome Problem)
{
    /// <summary>What tells it from others: a faulty page may use an event's uuid twice.</summary>
    public (Guid Event, Guid Certificate) Key => (Scan.EventId, Certificate);

    public static ReceivedScan Of(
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

/// <summary>
/// When a reader last handed in all its scans. The parts of one synchronisation share the time before it, for a bounded span,
/// or the second part of a long offline log would count as scanned after the first part's arrival. What was not stored is sent
/// again and must keep its time then, so that only a synchronisation that was stored whole moves it.
/// </summary>
internal sealed class SyncFloor(TimeSpan maxSpan)
{
    private DateTimeOffset? _firstPart;
    private bool _isWhole = true;

    /// <summary>Whether it is known; if not, the storage says it.</summary>
    public bool IsKnown { get; private set; }

    /// <summary>When that was; null when it never was.</summary>
    public DateTimeOffset? Last { get; private set; }

    public void Recall(DateTimeOffset? last) => (Last, IsKnown) = (last, true);

    /// <summary>The time before which no scan of this part counts.</summary>
    public DateTimeOffset? Begin(DateTimeOffset received)
    {
        if (_firstPart is { } begun && received - begun > maxSpan)
        {
            End(begun, more: false, isWhole: true);
        }

        _firstPart ??= received;
        return Last;
    }

    public void End(DateTimeOffset received, bool more, bool isWhole)
    {
        _isWhole &= isWhole;
        if (more)
        {
            return;
        }

        if (_isWhole)
        {
            Recall(received);
        }

        (_firstPart, _isWhole) = (null, true);
    }
}

/// <summary>
/// Readers' clocks lie. A scan counts at the page's time plus the offset that the page's clock showed at sending, never
/// later than its reception and never earlier than that reader's last synchronisation, so that a lying clock cannot win.
/// </summary>
internal static class TimeCorrection
{
    /// <summary>Server clock minus reader clock at sending; none when the page did not tell.</summary>
    public static TimeSpan Offset(DateTimeOffset received, DateTimeOffset? readerNow) =>
        readerNow is { } now ? received - now : TimeSpan.Zero;

    public static DateTimeOffset Correct(
        DateTimeOffset readerTime,
        TimeSpan offset,
        DateTimeOffset received,
        DateTimeOffset? lastSync
    )
    {
        // both are at most 10,000 years, so their sum fits
        var ticks = readerTime.UtcTicks + offset.Ticks;
        var floor = lastSync?.UtcTicks ?? 0;
        return new DateTimeOffset(Math.Min(Math.Max(ticks, floor), received.UtcTicks), TimeSpan.Zero);
    }

    /// <summary>Cut to microseconds, which every store keeps: a row read back compares as it did before.</summary>
    public static DateTimeOffset ToMicroseconds(DateTimeOffset time) =>
        new(time.UtcTicks - time.UtcTicks % TimeSpan.TicksPerMicrosecond, TimeSpan.Zero);
}

/// <summary>Scans of one certificate that both let somebody in.</summary>
internal static class Conflicts
{
    /// <summary>The conflict of a duplicate that let somebody in; null when one of its two scans was taken back.</summary>
    /// <param name="byRelated">Undos and resolves, by the event that they name.</param>
    public static ConflictInfo? Describe(TallyRow duplicate, ILookup<Guid?, TallyRow> byRelated)
    {
        var (scan, first) = (duplicate.Scan, duplicate.Answer.First!);
        var later = duplicate.Answer.Displaced
            ?? new FirstScan(scan.EventId, scan.ReaderId, scan.ReaderName, scan.Time);
        return byRelated[first.EventId]
            .Concat(byRelated[later.EventId])
            .Any(row => row.Scan.Type == TallyEventType.Undo)
            ? null
            : new ConflictInfo(
                duplicate.Certificate,
                first,
                later,
                byRelated[later.EventId].FirstOrDefault()?.Scan.Time
            );
    }

    /// <summary>
    /// A scan made offline that is not the first, or that took the place of the first, is told to both readers, each by
    /// its own event. What happens online is answered at once and needs no telling. A page says which of its scans it
    /// answered by itself; of old clients, which do not, the delay tells.
    /// </summary>
    public static IEnumerable<(Guid Reader, ScanConflict Conflict)> Of(TallyRow row, TimeSpan lateAfter)
    {
        var scan = row.Scan;
        if (row.Answer is not { Outcome: ScanOutcome.Duplicate, First: { } first })
        {
            return [];
        }

        // the other scan: the one that lost its place, or the first that keeps it
        var other = row.Answer.Displaced ?? (scan.Offline || scan.ReceivedAt - scan.Time > lateAfter ? first : null);
        return other is null || other.ReaderId == scan.ReaderId
            ? []
            :
            [
                (other.ReaderId, new ScanConflict(other.EventId, row.Certificate, first)),
                (scan.ReaderId, new ScanConflict(scan.EventId, row.Certificate, first)),
            ];
    }
}
