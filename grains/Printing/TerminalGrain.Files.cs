namespace Actors.Printing;

// Keeps files that have expired or were deleted from being delivered.
internal sealed partial class TerminalGrain
{
    public Task WithdrawFileAsync(Guid file) => WithdrawFilesAsync([file]);

    public async Task<bool> TryMarkFileDownloadedAsync(string storedName)
    {
        if (_state.FindJobAwaitingDownload(storedName) is not var (item, file))
        {
            return !_state.IsWithdrawn(storedName);
        }

        var isAcknowledging = _connection?.Abilities.Acknowledges == true;
        if (!isAcknowledging || item.IsPlain)
        {
            await AddToPrintLogAsync(file);
            await SaveStateAndPropagateAsync(_state.MarkFileDownloaded(item, file));
        }

        return true;
    }

    /// <remarks>Expired files are deleted only hourly, so every delivery has to check for them.</remarks>
    private async Task WithdrawExpiredFilesAsync()
    {
        var waiting = _state.Items.Where(job => !job.IsTaken).SelectMany(job => job.WithoutFetchedFiles.Files);
        var now = time.GetUtcNow();
        var expired = waiting.Where(queued => queued.ExpiresAt <= now).Select(queued => queued.File);
        await WithdrawFilesAsync([.. expired]);
    }

    /// <summary>
    /// Cancels the waiting jobs that have one of these files. If a print-api terminal may already be printing a job,
    /// only these files are removed from it, so that the others are still charged when they are downloaded.
    /// </summary>
    private async Task WithdrawFilesAsync(List<Guid> files)
    {
        foreach (var job in _state.Items.Where(item => !item.IsTaken))
        {
            var withdrawn = job.WithoutFetchedFiles.Files.RemoveAll(file => !files.Contains(file.File));
            if (withdrawn.IsEmpty)
            {
                continue;
            }

            if (MayBeAtPrintApiTerminal(job))
            {
                // The write below saves this together with the change to the job.
                _state = _state.AddWithdrawn(withdrawn, time.GetUtcNow());
            }

            if (MayBeAtPrintApiTerminal(job) && withdrawn.Length < job.Item.Files.Length)
            {
                await SaveStateAndPropagateAsync(_state.RemoveFiles(job, withdrawn));
            }
            else
            {
                await ForceCancelJobAsync(job.Item.Id);
            }
        }
    }

    /// <remarks>A print-api terminal never acknowledges a job, so assume that a connected one already has it.</remarks>
    private bool MayBeAtPrintApiTerminal(StoredQueueItem job) =>
        job.IsPlain || !job.Fetched.IsEmpty || (IsConnected && !_connection!.Abilities.Acknowledges);
}
