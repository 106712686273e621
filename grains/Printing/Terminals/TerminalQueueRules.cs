namespace Actors.Printing;

/// <summary>Decides what may enter a terminal's queue, and what must be delivered from it.</summary>
internal static class TerminalQueueRules
{
    /// <summary>How long a job may wait to begin. After that, the visitor or the attendee has left.</summary>
    public static TimeSpan MaxWait { get; } = TimeSpan.FromMinutes(30);

    /// <summary>How long a visitor is expected to stay at a terminal that is offline.</summary>
    public static TimeSpan MaxOutage { get; } = TimeSpan.FromMinutes(10);

    /// <summary>How long a terminal may take to download a file whose PIN it has looked up.</summary>
    public static TimeSpan MaxLookupWait { get; } = TimeSpan.FromMinutes(5);

    /// <summary>How long to wait for a job's final report after the terminal acknowledged the job.</summary>
    public static TimeSpan ReportTimeout { get; } = TimeSpan.FromDays(1);

    /// <summary>Returns why the rest of a job must no longer be printed, as one of <see cref="CancelReasons"/>, or null.</summary>
    /// <param name="offlineSince">Null while the terminal is connected.</param>
    public static string? FindOverdueReason(StoredQueueItem job, DateTimeOffset? offlineSince, DateTimeOffset now)
    {
        if (job.ListWaitingFiles().IsEmpty)
        {
            return null;
        }

        var waited = now - job.QueuedAt;
        if (job.IsLookup)
        {
            return waited > MaxLookupWait ? CancelReasons.NotDownloaded : null;
        }

        // A badge is left for the staff at the door, and has no PIN with which to print it elsewhere.
        if (waited > MaxOutage && now - offlineSince > MaxOutage && !BadgeJob.IsBadge(job.Item))
        {
            return CancelReasons.TerminalOffline;
        }

        return waited > MaxWait ? CancelReasons.TimedOut : null;
    }

    /// <summary>Returns why a new job or command cannot be queued, or null.</summary>
    /// <param name="token">The QR token that the user scanned, or null if the item needs none.</param>
    public static QueueStatus? Reject(
        TerminalState terminal,
        TerminalQueueItem item,
        string? token,
        int maxWaiting,
        DateTimeOffset now
    )
    {
        if (terminal.IsRemoved || (token is not null && terminal.FindValidToken(token, now) is null))
        {
            return QueueStatus.UnknownToken;
        }

        var isFull =
            terminal.Items.Count(queued => !queued.IsLookup) >= maxWaiting
            || (BadgeJob.IsBadge(item) && !HasRoomForBadge(terminal, maxWaiting));
        return isFull ? QueueStatus.Full : null;
    }

    /// <summary>Returns the answer to a request to cancel a job that is not in the queue.</summary>
    public static CancelStatus GetCancelStatus(PrintJobInfo? ended) =>
        ended switch
        {
            null => CancelStatus.Unknown,
            { Progress.State: PrintState.Cancelled } => CancelStatus.Cancelled,
            _ => CancelStatus.Taken,
        };

    /// <remarks>
    /// A terminal drops a job if its page reloads, or if a crash loses the answer to its acknowledgement. A member can
    /// enter the PIN again, but a badge would be lost. It is therefore resent until the terminal reports its end. The
    /// terminal remembers the IDs of the badges that it has finished.
    /// </remarks>
    public static ImmutableArray<TerminalQueueItem> ListItemsToDeliver(
        TerminalState terminal,
        TerminalAbilities abilities,
        DateTimeOffset now
    ) =>
        [
            .. terminal
                .Items.Where(item =>
                    item is { IsTaken: false, IsLookup: false }
                    || (abilities.Reports && BadgeJob.IsBadge(item.Item) && now - item.QueuedAt <= MaxWait)
                )
                .Select(item => item.WithoutFetchedFiles),
        ];

    /// <summary>Returns the oldest lookup if a new one needs its place. A lookup is never refused for lack of room.</summary>
    public static StoredQueueItem? FindLookupToDrop(TerminalState terminal, int maxWaiting) =>
        terminal.Items.Count(item => item.IsLookup) >= maxWaiting ? terminal.Items.First(item => item.IsLookup) : null;

    /// <summary>
    /// Badges get at most half of the queue. The dispatcher refills it at once, so a busy door would otherwise leave no
    /// room for members' documents and for commands.
    /// </summary>
    private static bool HasRoomForBadge(TerminalState terminal, int maxWaiting) =>
        terminal.Items.Count(item => BadgeJob.IsBadge(item.Item)) * 2 < maxWaiting;
}
