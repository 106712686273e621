namespace Actors.Printing;

/// <inheritdoc cref="IPrintFileGrain"/>
internal sealed class PrintFileGrain(
    [PersistentState(PrintFileState.Name)] IPersistentState<PrintFileState> state,
    IFileStore files,
    PrintLog printLog,
    PrintFileList fileList,
    FileExpiryStore expiries,
    FileLifetime lifetime,
    PrintingInstruments instruments,
    IOptions<PrintingOptions> options,
    TimeProvider time
) : Grain, IPrintFileGrain, IMayBeEmpty
{
    /// <summary>If a terminal repeats a fetch by PIN within this time, no second print is counted.</summary>
    private static readonly TimeSpan s_deduplicationWindow = TimeSpan.FromMinutes(1);

    /// <summary>
    /// How long sheets stay reserved in the quota when a terminal fetches the file by PIN. The same call normally
    /// removes the reservation, so this lifetime matters only after a crash.
    /// </summary>
    private static readonly TimeSpan s_reservationLifetime = TimeSpan.FromMinutes(2);

    private readonly PrintingOptions _options = options.Value;

    /// <summary>The file as last saved. Read-only calls use this copy, so they never see an unsaved change.</summary>
    private StoredPrintFile? _file;

    private string Pin => this.GetId();

    private StoredPrintFile? UnexpiredFile => _file is { } file && file.ExpiresAt > time.GetUtcNow() ? file : null;

    bool IMayBeEmpty.IsEmpty => _file is null;

    public override Task OnActivateAsync(CancellationToken cancellationToken)
    {
        _file = state.State.File;
        return Task.CompletedTask;
    }

    public async Task<PrintFileInfo?> ReserveAsync(ReservePrintFile command)
    {
        if (UnexpiredFile is { } existing)
        {
            return existing.Id == command.Id ? existing.ToFileInfo(Pin) : null;
        }

        await DeleteFileAndCancelJobAsync();

        // Record the expiry time before saving the file, so that the cleanup job finds the file even after a crash.
        var expiresAt = time.GetUtcNow() + await lifetime.GetAsync(command.IsGuest, CancellationToken.None);
        await expiries.AddNewAsync(Pin, expiresAt, command.Member?.Id, CancellationToken.None);
        await StoreAsync(
            new StoredPrintFile(
                command.Id,
                command.Name,
                command.Source,
                command.Member,
                command.Options,
                expiresAt,
                StoredName: null,
                Pages: 0,
                Bytes: 0,
                Terminal: null,
                TakenAt: null,
                Job: null,
                command.IsGuest
            )
        );
        return _file!.ToFileInfo(Pin);
    }

    public Task<PrintFileInfo?> GetAsync() => Task.FromResult(UnexpiredFile?.ToFileInfo(Pin));

    public async Task<PrintFileOutcome> AttachContentAsync(AttachPrintContent command)
    {
        var wasEmpty = _file?.StoredName is null;
        var outcome = await ChangeAsync(file =>
        {
            if (file.StoredName is null)
            {
                return file with { StoredName = command.StoredName, Pages = command.Pages, Bytes = command.Bytes };
            }

            // If the same content is already attached, this call is a retry, and it succeeds without a change.
            return file.StoredName == command.StoredName ? file : null;
        });
        instruments.Uploads.Add(wasEmpty && outcome.Status is PrintFileStatus.Done ? 1 : 0);
        return outcome;
    }

    public Task<PrintFileOutcome> ChangeAsync(PrintOptionsChange change) =>
        ChangeAsync(file => file with { Options = file.Options.With(change) });

    public async Task<FetchByPinOutcome> FetchForPrintingAsync(string terminal)
    {
        if (UnexpiredFile is not { StoredName: not null } file)
        {
            return new(IsInQuota: true, UnexpiredFile?.ToFileInfo(Pin));
        }

        var terminalGrain = GrainFactory.GetTerminalGrain(terminal);
        var printer = (await terminalGrain.GetAsync()).PrinterAbilities;
        var effective = EffectivePrint.For(file.ToFileInfo(Pin), printer);
        if (effective.Exceeds(_options.MaxPageCount))
        {
            return new(IsInQuota: true, effective.File) { HasTooManySheets = true };
        }

        var now = time.GetUtcNow();

        // A fetch with other options or after the download is not a retry. Otherwise one charged sheet would pay for any
        // number of copies.
        var isRetry =
            file.Terminal == terminal
            && now - file.TakenAt < s_deduplicationWindow
            && file.TakenOptions == effective.File.Options
            && await terminalGrain.IsExpectingDownloadAsync(file.StoredName);
        if (!isRetry)
        {
            await CancelReplacedJobsAsync(file.Id);
            var print = new PrintLogEntry(
                Guid.NewGuid(),
                file.Id,
                file.ToFileInfo(Pin).QuotaAccount,
                terminal,
                now,
                effective.File.Sheets
            );
            var quota = print.Member is { } member ? GrainFactory.GetPrintQuotaGrain(member) : null;
            if (quota is not null)
            {
                var reservation = await quota.ReserveAsync([
                    new SheetReservation(print.Id, print.Sheets, s_reservationLifetime, file.Id),
                ]);
                if (!reservation.IsReserved)
                {
                    return new(IsInQuota: false, file.ToFileInfo(Pin), reservation.Limit)
                    {
                        IsLimitDaily = reservation.IsDaily,
                    };
                }
            }

            // Charge the print before saving the state. If saving fails, the terminal retries and the print is charged
            // twice, which is better than a free print.
            try
            {
                await printLog.AddAsync(print, CancellationToken.None);
                instruments.Sheets.Add(print.Sheets);
            }
            finally
            {
                if (quota is not null)
                {
                    await quota.ReleaseAsync([print.Id]);
                }
            }

            await StoreAsync(file with { Terminal = terminal, TakenAt = now, TakenOptions = effective.File.Options });
            await fileList.SetProgressAsync([FileProgress.From(print)], CancellationToken.None);
        }

        var downloadName = await terminalGrain.ExpectDownloadAsync(file.StoredName);
        return new(
            IsInQuota: true,
            EffectivePrint.For(_file!.ToFileInfo(Pin), printer).File with
            {
                StoredName = downloadName,
            }
        );
    }

    public Task CancelReplacedJobsAsync(Guid file)
    {
        var terminals = _file?.Id == file ? _file.GetJobTerminals() : [];
        return Task.WhenAll(
            terminals.Select(id => GrainFactory.GetTerminalGrain(id).CancelReplacedJobsAsync(file, job: null))
        );
    }

    public async Task<bool> RecordJobAsync(Guid file, PrintJobLocation job)
    {
        if (UnexpiredFile is not { StoredName: not null } existing || existing.Id != file)
        {
            return false;
        }

        await StoreAsync(existing.WithJob(job));
        return true;
    }

    public async Task<CancelStatus> CancelJobsAsync(bool force)
    {
        if (UnexpiredFile is not { Job: { } latest } file)
        {
            return CancelStatus.Unknown;
        }

        var open = await ListOpenJobsAsync(file);
        foreach (var (terminal, job) in open)
        {
            if (force)
            {
                await GrainFactory.GetTerminalGrain(terminal).ForceCancelJobAsync(job.Id);
            }
            else
            {
                await GrainFactory.GetTerminalGrain(terminal).CancelJobAsync(job.Id);
            }
        }

        if (await ListOpenJobsAsync(file) is [var remaining, ..])
        {
            // The phone and the help desk show the latest job. Only a cancelled one makes way for an earlier one.
            var shown = await GrainFactory.GetTerminalGrain(latest.Terminal).GetJobAsync(latest.Job);
            if (shown is null or { Progress.State: PrintState.Cancelled })
            {
                await StoreAsync(file.WithJob(new PrintJobLocation(remaining.Job.Id, remaining.Terminal)));
                var progress = FileProgress.From(file.Id, remaining.Terminal, remaining.Job);
                await fileList.SetProgressAsync([progress], CancellationToken.None);
            }

            return CancelStatus.Taken;
        }

        // The jobs have ended by now, so this only reports how. The latest one may have been printed at another
        // terminal while an earlier one waited.
        var ended = open is [var first, ..] ? new PrintJobLocation(first.Job.Id, first.Terminal) : latest;
        return await GrainFactory.GetTerminalGrain(ended.Terminal).CancelJobAsync(ended.Job);
    }

    public async Task<bool> AddToHelpDeskListAsync()
    {
        if (UnexpiredFile is not { StoredName: not null } file)
        {
            return false;
        }

        var job = file.Job is { } place
            ? await GrainFactory.GetTerminalGrain(place.Terminal).GetJobAsync(place.Job)
            : null;

        // Read the progress from the print log if the terminal no longer remembers the job, or if the file was later
        // printed directly by PIN.
        IEnumerable<FileProgress> prints;
        if (job is null || job.QueuedAt < file.TakenAt)
        {
            var counted = await fileList.ListPrintsAsync([file.Id], CancellationToken.None);
            prints = counted.Select(row => FileProgress.From(row.Print));
        }
        else
        {
            prints = [FileProgress.From(file.Id, file.Job!.Terminal, job)];
        }

        var createdAt = file.ExpiresAt - await lifetime.GetAsync(file.IsGuest, CancellationToken.None);
        await fileList.UpsertAsync(file.ToFileInfo(Pin), createdAt, CancellationToken.None);
        await fileList.SetProgressAsync(prints, CancellationToken.None);
        return true;
    }

    public async Task<bool> DeleteAsync()
    {
        var existed = UnexpiredFile is not null;
        await DeleteFileAndCancelJobAsync();
        return existed;
    }

    public async Task DeleteIfOwnedByAsync(long member)
    {
        if (_file?.Owner?.Id == member)
        {
            await DeleteFileAndCancelJobAsync();
        }

        await expiries.RemoveOwnerAsync(Pin, member, CancellationToken.None);
    }

    public async Task<bool> DeleteIfExpiredAsync()
    {
        // The cleanup job saw an expired file under this PIN, but a new file may have the PIN by now. Check again.
        var now = time.GetUtcNow();
        var isExpired = _file is { } file && file.ExpiresAt <= now;
        if (isExpired)
        {
            await DeleteFileAndCancelJobAsync();
        }

        // Use the same "now" as above. A later time could delete the expiry row of a file that was just kept. The
        // cleanup job would then never find that file.
        await expiries.RemoveExpiredAsync(Pin, now, CancellationToken.None);
        return isExpired;
    }

    /// <summary>Applies a change to the file's record, validates the result and saves it.</summary>
    /// <param name="change">
    /// A function that returns the updated record, or null to reject an upload because other content was already
    /// uploaded.
    /// </param>
    private async Task<PrintFileOutcome> ChangeAsync(Func<StoredPrintFile, StoredPrintFile?> change)
    {
        if (UnexpiredFile is not { } file)
        {
            return new(PrintFileStatus.Unknown, File: null);
        }

        if (change(file) is not { } next)
        {
            return new(PrintFileStatus.AlreadyUploaded, file.ToFileInfo(Pin));
        }

        var status = PageRanges.Validate(next.Pages, next.Options, _options.MaxPageCount);
        if (status is PrintFileStatus.Done && next != file)
        {
            await StoreAsync(next);
        }

        // Update the help desk's list even if nothing changed. This call may be a retry after a failed list update.
        if (status is PrintFileStatus.Done && next.StoredName is not null)
        {
            await fileList.UpsertAsync(next.ToFileInfo(Pin), time.GetUtcNow(), CancellationToken.None);
            await MarkIfOverLimitAsync(next.ToFileInfo(Pin));
        }

        return new(status, _file!.ToFileInfo(Pin));
    }

    /// <summary>The upload page sends a visitor to the desk before any terminal has refused the file.</summary>
    private async Task MarkIfOverLimitAsync(PrintFileInfo file)
    {
        if (file.QuotaAccount is not { } account)
        {
            return;
        }

        var allowance = await GrainFactory.GetPrintQuotaGrain(account).GetAllowanceAsync(file.Id);
        if (allowance is not null && file.Sheets > allowance.Left)
        {
            await fileList.MarkOverLimitAsync([new(Guid.Empty, file.Sheets, File: file.Id)], CancellationToken.None);
        }
    }

    private async Task<List<(string Terminal, PrintJobInfo Job)>> ListOpenJobsAsync(StoredPrintFile file)
    {
        var terminals = await Task.WhenAll(
            file.GetJobTerminals().Select(id => GrainFactory.GetTerminalGrain(id).GetAsync())
        );
        return [.. terminals.SelectMany(terminal => terminal.GetOpenJobs(file.Id).Select(job => (terminal.Id, job)))];
    }

    private async Task StoreAsync(StoredPrintFile next)
    {
        await this.StoreAsync(state, new PrintFileState { File = next });
        _file = next;
    }

    private async Task DeleteFileAndCancelJobAsync()
    {
        if (_file is not { } file)
        {
            return;
        }

        foreach (var terminal in file.GetJobTerminals())
        {
            await GrainFactory.GetTerminalGrain(terminal).WithdrawFileAsync(file.Id);
        }

        if (file.StoredName is { } name)
        {
            await fileList.DeleteAsync(file.Id, CancellationToken.None);
            await files.DeleteAsync(name, CancellationToken.None);
        }

        await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        _file = null;
    }
}
