namespace Actors.Printing;

/// <summary>Applies what happens in a terminal's queue to the records of its prints.</summary>
/// <remarks>
/// A record is added or charged before the queue is stored, and ended after it. A crash in between therefore leaves
/// only an open record that the queue lacks, which <see cref="MatchQueueAsync"/> ends.
/// </remarks>
internal sealed class TerminalPrints(
    PrintRecords records,
    PrintLedger ledger,
    GuestStore guests,
    PrintingInstruments instruments,
    IGrainFactory grains,
    TimeProvider time
)
{
    /// <summary>Adds the records of a job. Returns the refusal if they exceed an owner's limit, or else null.</summary>
    public async Task<QuotaOutcome?> AddAsync(string terminal, QueuePrintJob job)
    {
        foreach (var owner in job.Files.Select(file => file.Owner).OfType<long>().Distinct())
        {
            if (await grains.GetPrintQuotaGrain(owner).ReserveAsync(terminal, job) is { IsReserved: false } refusal)
            {
                return refusal;
            }
        }

        var prints = PrintRecord.ForJob(terminal, job, time.GetUtcNow());
        await ledger.AddAsync(prints.Where(print => print.Member is null), CancellationToken.None);
        return null;
    }

    public async Task<ImmutableArray<PrintRecord>> ListAsync(string terminal, Guid job) =>
        await records.ListOfJobAsync(terminal, job, CancellationToken.None);

    public async Task<bool> MayGuestsPrintAsync() => (await guests.ReadSettingsAsync(CancellationToken.None)).IsEnabled;

    public async Task BeginAsync(string terminal, Guid job) =>
        await SaveAsync(await ListAsync(terminal, job), print => PrintSettlement.Begin(print, time.GetUtcNow()));

    public async Task MarkDownloadedAsync(string terminal, Guid job, Guid print) =>
        await SaveAsync((await ListAsync(terminal, job)).Where(other => other.Id == print), downloaded =>
            PrintSettlement.Download(downloaded, time.GetUtcNow())
        );

    /// <summary>Applies a report, also if the job has left the queue. Returns whether it is about any record.</summary>
    public async Task<bool> ReportAsync(string terminal, Guid job, PrintProgress report)
    {
        var prints = await ListAsync(terminal, job);
        await SaveAsync(prints, PrintSettlement.Report(prints, report));
        return !prints.IsEmpty;
    }

    /// <summary>Ends the open records that the queue lacks, and follows those that have moved to another job.</summary>
    /// <param name="reason">Why prints have left their jobs, as one of <see cref="CancelReasons"/>, or null.</param>
    public async Task MatchQueueAsync(string terminal, TerminalState queue, string? reason)
    {
        await SaveAsync(await records.ListOfTerminalAsync(terminal, PrintPhase.Open, CancellationToken.None), Match);

        PrintRecord Match(PrintRecord print)
        {
            if (queue.FindItemOfPrint(print.Id) is { Item.Id: var job })
            {
                return job == print.Job
                    ? print
                    : print with
                    {
                        Job = job,
                        State = PrintState.Queued,
                        Reason = null,
                        Fault = null,
                        Sheet = null,
                    };
            }

            return
                queue.FindEndedJob(print.Job!.Value)?.Progress
                    is { State: PrintState.Cancelled or PrintState.Unknown } end
                ? PrintSettlement.End(print, end.State, end.Reason)
                : PrintSettlement.End(print, PrintState.Cancelled, reason);
        }
    }

    /// <summary>Stops waiting for the final reports of the prints that began before a time.</summary>
    public async Task AssumeUnconfirmedAsync(string terminal, DateTimeOffset before)
    {
        var prints = await records.ListOfTerminalAsync(terminal, PrintPhase.Unconfirmed, CancellationToken.None);
        await SaveAsync(prints.Where(print => print.At < before), print => print with { Phase = PrintPhase.Assumed });
    }

    private Task SaveAsync(IEnumerable<PrintRecord> prints, Func<PrintRecord, PrintRecord> change)
    {
        var before = prints.ToList();
        return SaveAsync(before, before.Select(change));
    }

    private async Task SaveAsync(IEnumerable<PrintRecord> before, IEnumerable<PrintRecord> after)
    {
        var changes = before.Zip(after).ToList();
        await ledger.SaveAsync(changes, CancellationToken.None);
        instruments.Sheets.Add(changes.Sum(print => Math.Max(0, print.Second.Sheets - print.First.Sheets)));
    }
}
