namespace Actors.Printing;

/// <summary>Orders, cancels and refunds prints, at whichever terminals have them.</summary>
/// <remarks>
/// This is not in <see cref="TerminalGrain"/>, because it calls other terminals and files, which could deadlock. It
/// stores nothing: each step is safe without the next.
/// </remarks>
public sealed class PrintOrders(IGrainFactory grains, PrintRecords records, PrintLedger ledger, TimeProvider time)
{
    /// <summary>Queues a job, which replaces the waiting and paused prints of its files. Idempotent by job ID.</summary>
    public async Task<PrintSubmissionOutcome> SubmitAsync(
        string terminal,
        QueuePrintJob job,
        CancellationToken cancellationToken
    )
    {
        var grain = grains.GetTerminalGrain(terminal);
        var open = await records.ListOpenOfFilesAsync(job.Files.Select(file => file.File), cancellationToken);

        // Each terminal decides for itself. After a restart, its records may still call a lost print running.
        var replaced = open.RemoveAll(print => print.Terminal == terminal);

        // Cancel first, so that no crash leaves two jobs for one wish, and the sheets of the old job are free again.
        if (!replaced.IsEmpty && await grain.CheckJobAsync(job) is null)
        {
            await Task.WhenAll(
                replaced.Select(print => grains.GetTerminalGrain(print.Terminal).CancelReplacedJobsAsync(print.File))
            );
        }

        var outcome = await grain.QueueJobAsync(job);
        if (outcome.ExceededQuota is { Refusal: null } && await WakeTerminalsOfOwnersAsync(job, cancellationToken))
        {
            outcome = await grain.QueueJobAsync(job);
        }

        // A deletion that ran meanwhile has missed these prints.
        foreach (var file in outcome.Status is QueueStatus.Queued ? job.Files : [])
        {
            if ((await grains.GetPrintFileGrain(file.Pin).GetAsync())?.Id != file.File)
            {
                await grain.WithdrawFileAsync(file.File);
            }
        }

        return outcome;
    }

    /// <summary>Records why a terminal was refused a file, so that the visitor's page can say so.</summary>
    /// <remarks>A file keeps one refusal for each terminal, so typing the PIN again adds no row.</remarks>
    public Task RecordRefusalAsync(
        string terminal,
        QueuePrintJob job,
        string reason,
        CancellationToken cancellationToken
    ) =>
        ledger.AddAsync(
            PrintRecord
                .ForJob(terminal, job, time.GetUtcNow())
                .Select(print =>
                    print with
                    {
                        Id = HashedUuid.Create(Encoding.UTF8.GetBytes($"refusal:{print.File:N}:{terminal}")),
                        Job = null,
                        State = PrintState.Failed,
                        Phase = PrintPhase.Confirmed,
                        Reason = reason,
                    }
                ),
            cancellationToken
        );

    /// <summary>Cancels one print, unless it is further than the scope allows. Idempotent.</summary>
    /// <returns>Whether the print is cancelled.</returns>
    public async Task<bool> CancelAsync(PrintRecord print, CancelScope scope, CancellationToken cancellationToken)
    {
        if (print.IsOpen)
        {
            await grains.GetTerminalGrain(print.Terminal).CancelPrintAsync(print.Id, scope);
        }

        return await records.FindAsync(print.Id, cancellationToken) is { State: PrintState.Cancelled };
    }

    /// <summary>Cancels the unfinished jobs that have a file, with their other files.</summary>
    /// <param name="force">Whether to also cancel the jobs that have begun.</param>
    /// <returns><see cref="CancelStatus.Cancelled"/> only if no print of the file goes on.</returns>
    public async Task<CancelStatus> CancelJobsAsync(Guid file, bool force, CancellationToken cancellationToken)
    {
        var open = await records.ListOpenOfFilesAsync([file], cancellationToken);
        foreach (var print in open)
        {
            var grain = grains.GetTerminalGrain(print.Terminal);
            if (force)
            {
                await grain.ForceCancelJobAsync(print.Job!.Value);
            }
            else
            {
                await grain.CancelJobAsync(print.Job!.Value);
            }
        }

        var prints = await records.ListOfFilesAsync([file], cancellationToken);
        var latest = prints.FirstOrDefault(print => open.IsEmpty ? print.Job is not null : print.Id == open[0].Id);
        if (latest is null)
        {
            return CancelStatus.Unknown;
        }

        var isCancelled = latest.State is PrintState.Cancelled && !prints.Any(print => print.IsOpen);
        return isCancelled ? CancelStatus.Cancelled : CancelStatus.Taken;
    }

    /// <summary>Makes sure that a print does not count: cancels it if it is unfinished, and refunds its sheets.</summary>
    public async Task RefundAsync(PrintRecord print, CancellationToken cancellationToken)
    {
        await CancelAsync(print, CancelScope.Any, cancellationToken);
        await ledger.RefundAsync(print.Id, cancellationToken);
    }

    /// <summary>Has the terminals with guests' jobs check them now. Each also does so before it prints one.</summary>
    public async Task CheckJobsOfGuestsAsync(CancellationToken cancellationToken)
    {
        var terminals = await records.ListTerminalsOfMemberAsync(GuestAccount.Id, cancellationToken);
        await Task.WhenAll(terminals.Select(terminal => grains.GetTerminalGrain(terminal).CheckJobsAsync()));
    }

    /// <summary>
    /// Activates the terminals that have prints of a job's owners, and returns whether there are any. After a restart,
    /// a terminal that has disappeared frees their sheets only then.
    /// </summary>
    private async Task<bool> WakeTerminalsOfOwnersAsync(QueuePrintJob job, CancellationToken cancellationToken)
    {
        var terminals = new HashSet<string>(StringComparer.Ordinal);
        foreach (var owner in job.Files.Select(file => file.Owner).OfType<long>().Distinct())
        {
            terminals.UnionWith(await records.ListTerminalsOfMemberAsync(owner, cancellationToken));
        }

        await Task.WhenAll(terminals.Select(terminal => grains.GetTerminalGrain(terminal).GetAsync()));
        return terminals.Count > 0;
    }
}
