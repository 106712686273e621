namespace Actors.Printing;

/// <summary>
/// Queues, delivers and cancels a terminal's jobs and commands. Keeps files that have expired or were deleted from
/// being delivered.
/// </summary>
internal sealed partial class TerminalQueue(
    SavedTerminal saved,
    TerminalLease lease,
    QrTokenRotator qrTokens,
    IOptions<PrintingOptions> options,
    TimeProvider time,
    ILogger<TerminalGrain> logger
)
{
    /// <summary>
    /// Queues a job or command, unless its ID is already known. If a QR token is given, checks that it is valid and
    /// then invalidates it.
    /// </summary>
    public async Task<QueueStatus> AddAsync(TerminalQueueItem item, string? token)
    {
        if (saved.State.IsQueuedOrEnded(item.Id))
        {
            return QueueStatus.Queued;
        }

        var now = time.GetUtcNow();
        var isAuthorized =
            token is null || saved.State.Tokens.Any(shown => shown.Text == token && shown.GoodUntil > now);
        if (saved.State.IsRemoved || !isAuthorized)
        {
            return QueueStatus.UnknownToken;
        }

        if (saved.State.Items.Length >= options.Value.MaxWaiting || (BadgeJob.IsBadge(item) && !HasRoomForBadge()))
        {
            return QueueStatus.Full;
        }

        var next = saved.State.Enqueue(item, now) with
        {
            Tokens = [.. saved.State.Tokens.Select(shown => shown.Text == token ? shown.Invalidate() : shown)],
        };

        // A badge must not replace the QR token that a visitor may be scanning.
        if (lease.IsConnected && !BadgeJob.IsBadge(item))
        {
            next = await qrTokens.WithNextQrTokenAsync(next);
        }

        await saved.SaveAsync(next);
        if (item.Command is { } command)
        {
            LogCommand(saved.Id, command);
        }
        else
        {
            LogQueued(saved.Id, item.Files.Length);
        }

        await PushPendingItemsAsync(qrTokens.GetDisplayed());
        await saved.UpdateFileListAsync();
        return QueueStatus.Queued;
    }

    public Task<PrintJobInfo?> GetJobAsync(Guid job) =>
        Task.FromResult(
            saved.State.FindQueuedItem(job)?.ToJobInfo() ?? saved.State.Ended.FirstOrDefault(ended => ended.Id == job)
        );

    public async Task PushPendingItemsAsync(QrToken? token = null)
    {
        await WithdrawExpiredFilesAsync();
        if (lease.IsConnected && saved.State.Items.Any(NeedsDelivery))
        {
            lease.Connection!.ItemsSentAt = time.GetUtcNow();
            await lease.Connection.Observer.OnPushAsync(
                new PendingItemsPush(
                    [.. saved.State.Items.Where(NeedsDelivery).Select(item => item.WithoutFetchedFiles)],
                    token
                )
            );
        }
    }

    public async Task MarkSentInPrintApiFormatAsync(Guid connection, ImmutableArray<Guid> items)
    {
        if (lease.Connection?.Id == connection && saved.State.Items.Any(item => items.Contains(item.Item.Id)))
        {
            // Save the state now. Otherwise, a reboot command could be sent again when the terminal reconnects.
            await saved.SaveAndPropagateAsync(saved.State.MarkSentInPrintApiFormat(items));
        }
    }

    public async Task<bool> AcknowledgeAsync(Guid connection, Guid item)
    {
        await WithdrawExpiredFilesAsync();
        if (lease.Connection?.Id != connection || saved.State.FindQueuedItem(item) is not { } found)
        {
            return false;
        }

        if (!found.IsTaken && found.IsOverdueBadge(time.GetUtcNow()))
        {
            await ForceCancelJobAsync(item);
            return false;
        }

        if (!found.IsTaken)
        {
            await saved.SaveAndPropagateAsync(saved.State.Acknowledge(found, time.GetUtcNow()));
        }

        return true;
    }

    public async Task<CancelStatus> CancelJobAsync(Guid job)
    {
        if (saved.State.FindQueuedItem(job) is not { } found)
        {
            return saved.State.Ended.FirstOrDefault(ended => ended.Id == job) switch
            {
                null => CancelStatus.Unknown,
                { Progress.State: PrintState.Cancelled } => CancelStatus.Cancelled,
                _ => CancelStatus.Taken,
            };
        }

        // It is too late to cancel once the terminal has the job.
        if (found.IsTaken || lease.MayBeAtPrintApiTerminal(found))
        {
            return CancelStatus.Taken;
        }

        await ForceCancelJobAsync(job);
        return CancelStatus.Cancelled;
    }

    public async Task<bool> ForceCancelJobAsync(Guid job)
    {
        if (saved.State.FindQueuedItem(job) is not { } found)
        {
            await saved.UpdateFileListAsync();
            return await GetJobAsync(job) is { Progress.State: PrintState.Cancelled };
        }

        await saved.SaveAndPropagateAsync(
            saved.State.FinishItem(
                found with
                {
                    Progress = found.Progress with { State = PrintState.Cancelled, Reason = null },
                }
            )
        );
        if (lease.IsConnected)
        {
            await lease.Connection!.Observer.OnPushAsync(new JobCancelledPush(job));
        }

        return true;
    }

    public async Task CancelJobsAsync(Func<StoredQueueItem, bool> shouldCancel)
    {
        foreach (var job in saved.State.Items.Where(item => item.Item.Command is null && shouldCancel(item)))
        {
            await ForceCancelJobAsync(job.Item.Id);
        }
    }

    /// <summary>
    /// Cancels the waiting jobs that have one of these files. If a print-api terminal may already be printing a job,
    /// only these files are removed from it, so that the others are still charged when they are downloaded.
    /// </summary>
    public async Task WithdrawFilesAsync(List<Guid> files)
    {
        foreach (var job in saved.State.Items.Where(item => !item.IsTaken))
        {
            var withdrawn = job.WithoutFetchedFiles.Files.RemoveAll(file => !files.Contains(file.File));
            if (withdrawn.IsEmpty)
            {
                continue;
            }

            if (lease.MayBeAtPrintApiTerminal(job))
            {
                // The write below saves this together with the change to the job.
                saved.State = saved.State.AddWithdrawn(withdrawn, time.GetUtcNow());
            }

            if (lease.MayBeAtPrintApiTerminal(job) && withdrawn.Length < job.Item.Files.Length)
            {
                await saved.SaveAndPropagateAsync(saved.State.RemoveFiles(job, withdrawn));
            }
            else
            {
                await ForceCancelJobAsync(job.Item.Id);
            }
        }
    }

    /// <remarks>Expired files are deleted only hourly, so every delivery has to check for them.</remarks>
    private async Task WithdrawExpiredFilesAsync()
    {
        var waiting = saved.State.Items.Where(job => !job.IsTaken).SelectMany(job => job.WithoutFetchedFiles.Files);
        var now = time.GetUtcNow();
        var expired = waiting.Where(queued => queued.ExpiresAt <= now).Select(queued => queued.File);
        await WithdrawFilesAsync([.. expired]);
    }

    /// <summary>
    /// Badges get at most half of the queue. The dispatcher refills it at once, so a busy door would otherwise leave no
    /// room for members' documents and for commands.
    /// </summary>
    private bool HasRoomForBadge() =>
        saved.State.Items.Count(item => BadgeJob.IsBadge(item.Item)) * 2 < options.Value.MaxWaiting;

    /// <remarks>
    /// A terminal drops a job if its page reloads, or if a crash loses the answer to its acknowledgement. A member can
    /// enter the PIN again, but a badge would be lost. It is therefore resent until the terminal reports its end. The
    /// terminal remembers the IDs of the badges that it has finished.
    /// </remarks>
    private bool NeedsDelivery(StoredQueueItem item) =>
        !item.IsTaken
        || (
            lease.Connection!.Abilities.Reports && BadgeJob.IsBadge(item.Item) && !item.IsOverdueBadge(time.GetUtcNow())
        );

    [LoggerMessage(Level = LogLevel.Information, Message = "Queued a job of {Files} files for terminal {Terminal}.")]
    private partial void LogQueued(string terminal, int files);

    [LoggerMessage(Level = LogLevel.Information, Message = "Queued command {Command} for terminal {Terminal}.")]
    private partial void LogCommand(string terminal, TerminalCommand command);
}
