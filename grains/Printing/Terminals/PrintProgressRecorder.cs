namespace Actors.Printing;

/// <summary>Records what a terminal reports about its jobs and its printer, and charges the printed sheets.</summary>
internal sealed class PrintProgressRecorder(
    SavedTerminal saved,
    TerminalLease lease,
    PrintLog printLog,
    PrintingInstruments instruments,
    TimeProvider time
)
{
    public async Task ReportProgressAsync(Guid connection, Guid item, PrintProgress progress)
    {
        if (lease.HasOtherConnection(connection) || progress.State < PrintState.Printing)
        {
            return;
        }

        // The job may no longer be in the queue, for example if staff cancelled it. The report still updates the
        // printer's status.
        var reported = saved.State.WithPrinterStatus(progress, time.GetUtcNow());
        var hasPrinterChanged = reported.Printer?.Problem != saved.State.Printer?.Problem;
        if (saved.State.FindQueuedItem(item) is not { IsTaken: true } found)
        {
            if (hasPrinterChanged && saved.State.IsQueuedOrEnded(item))
            {
                await saved.SaveAndPropagateAsync(reported);
            }

            return;
        }

        var next = found.WithProgress(progress);
        if (progress.State is PrintState.Done or PrintState.Failed)
        {
            // Charge before saving. After a crash in between, the terminal repeats its report, and the log ignores the
            // prints that it already has. Finishing the job releases its reservations, which refunds the other sheets.
            foreach (var file in next.GetPrintedFiles())
            {
                await AddToPrintLogAsync(file);
            }

            await saved.SaveAndPropagateAsync(reported.FinishItem(next));
        }
        else if (progress.State != found.Progress.State || hasPrinterChanged)
        {
            await saved.SaveAndPropagateAsync(reported.ReplaceItem(next));
        }
        else
        {
            // Only the sheet counter changed. Keep it in memory to avoid a database write per sheet.
            saved.State = reported.ReplaceItem(next);
        }
    }

    public async Task<bool> TryMarkFileDownloadedAsync(string storedName)
    {
        if (saved.State.FindJobAwaitingDownload(storedName) is not var (item, file))
        {
            return !saved.State.IsWithdrawn(storedName);
        }

        var isAcknowledging = lease.Connection?.Abilities.Acknowledges == true;
        if (!isAcknowledging || item.IsPlain)
        {
            await AddToPrintLogAsync(file);
            await saved.SaveAndPropagateAsync(saved.State.MarkFileDownloaded(item, file));
        }

        return true;
    }

    public async Task ReportPrinterAsync(Guid connection, PrinterReport report)
    {
        if (lease.HasOtherConnection(connection))
        {
            return;
        }

        var next = saved.State.WithPrinterReport(report, time.GetUtcNow());
        if (next != saved.State)
        {
            await saved.SaveAndPropagateAsync(next);
        }
    }

    private async Task AddToPrintLogAsync(QueuedFile file)
    {
        if (BadgeJob.IsBadge(file))
        {
            // Quotas, statistics and webhooks are about members' documents.
            return;
        }

        await printLog.AddAsync(
            new PrintLogEntry(file.Print, file.File, file.Owner, saved.Id, time.GetUtcNow(), file.Sheets),
            CancellationToken.None
        );
        instruments.Sheets.Add(file.Sheets);
    }
}
