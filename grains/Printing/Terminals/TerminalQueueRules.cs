namespace Actors.Printing;

/// <summary>Decides what may enter a terminal's queue, and what must be delivered from it.</summary>
internal static class TerminalQueueRules
{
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
            terminal.Items.Length >= maxWaiting || (BadgeJob.IsBadge(item) && !HasRoomForBadge(terminal, maxWaiting));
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
                    !item.IsTaken || (abilities.Reports && BadgeJob.IsBadge(item.Item) && !item.IsOverdueBadge(now))
                )
                .Select(item => item.WithoutFetchedFiles),
        ];

    /// <summary>Returns the IDs of the files that have expired while they waited for the terminal.</summary>
    public static List<Guid> ListExpiredFiles(TerminalState terminal, DateTimeOffset now)
    {
        var waiting = terminal.Items.Where(job => !job.IsTaken).SelectMany(job => job.WithoutFetchedFiles.Files);
        return [.. waiting.Where(queued => queued.ExpiresAt <= now).Select(queued => queued.File)];
    }

    /// <summary>
    /// Badges get at most half of the queue. The dispatcher refills it at once, so a busy door would otherwise leave no
    /// room for members' documents and for commands.
    /// </summary>
    private static bool HasRoomForBadge(TerminalState terminal, int maxWaiting) =>
        terminal.Items.Count(item => BadgeJob.IsBadge(item.Item)) * 2 < maxWaiting;
}
