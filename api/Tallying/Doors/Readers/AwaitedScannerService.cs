namespace Actors.Api.Tallying.Doors;

/// <summary>Finds the scanners that may hold unsent scans, so that figures do not pass for complete.</summary>
internal sealed class AwaitedScannerService(
    ReaderService readers,
    EntryRulesLookup rules,
    EventSessionStore sessions,
    TimeProvider time
)
{
    /// <summary>Enough to find a session that is held among those that are called off.</summary>
    private const int MaxSessions = 100;

    /// <summary>
    /// How long a closed scanner or a former device is suspected. It may never sync again, and a warning that cannot
    /// end teaches staff to ignore warnings.
    /// </summary>
    private static readonly TimeSpan s_maxSuspicion = TimeSpan.FromDays(30);

    /// <summary>A phone that had sent everything is usually just put away before its scanner is closed.</summary>
    private static readonly TimeSpan s_timeToPackUp = TimeSpan.FromMinutes(15);

    public async Task<IReadOnlyList<AwaitedScanner>> ListAsync(
        Caller caller,
        string slug,
        CancellationToken cancellationToken
    )
    {
        var scanners = await readers.ListAllAsync(caller, slug, cancellationToken);
        var history = await rules.GetHistoryAsync(slug);
        if (history.IsClosed)
        {
            // Anonymising has closed the scanners, and no scan can be added any more.
            return [];
        }

        var current = history.GetCurrent();
        var span = new EventCalendar(current).Span;
        var now = time.GetUtcNow();
        var awaited = new List<AwaitedScanner>();
        foreach (var scanner in scanners)
        {
            var isClosed = scanner.IsClosed;
            if (now - (scanner.ValidityEnd ?? scanner.LinkEnd) > s_maxSuspicion)
            {
                continue;
            }

            if (scanner.MayHoldScans(span, now) || await MayHaveScannedAsync(GetSilenceBeforeClosing(scanner)))
            {
                awaited.Add(new(scanner.Name, isClosed, IsOtherDevice: false));
                continue;
            }

            foreach (var device in scanner.AwaitedDevices)
            {
                if (await MayHaveScannedAsync(device.Silence, mayBeTest: !device.WasInUse))
                {
                    awaited.Add(new(scanner.Name, isClosed, IsOtherDevice: true));
                    break;
                }
            }
        }

        return awaited;

        async Task<bool> MayHaveScannedAsync(TimeWindow? silence, bool mayBeTest = false)
        {
            if (silence is null || now - silence.Until > s_maxSuspicion)
            {
                return false;
            }

            if (!current.Event.HasSessions)
            {
                return Covers(silence, span, mayBeTest);
            }

            var during = await sessions.ListAsync(slug, silence, MaxSessions, cancellationToken);
            return during.Any(session =>
                !session.IsCalledOff && Covers(silence, new(session.Start, session.End), mayBeTest)
            );
        }
    }

    /// <summary>Returns from when until its end a scanner was offline, or null if it was not.</summary>
    private static TimeWindow? GetSilenceBeforeClosing(ReaderLine scanner) =>
        scanner is { Status: "ended", Tally: true, LastSeen: { } seenAt }
        && (scanner.ValidityEnd ?? scanner.LinkEnd) is { } closedAt
        && closedAt - seenAt >= (scanner.Unsent == 0 ? s_timeToPackUp : ReaderService.OnlineThreshold)
            ? new TimeWindow(seenAt, closedAt)
            : null;

    /// <summary>Returns whether a device was silent while people came in.</summary>
    /// <param name="mayBeTest">
    /// Whether staff may only have tried the link. A phone that takes over before the end is then the real scanner.
    /// </param>
    private static bool Covers(TimeWindow silence, TimeWindow opening, bool mayBeTest) =>
        silence.From < opening.Until && silence.Until > (mayBeTest ? opening.Until : opening.From);
}
