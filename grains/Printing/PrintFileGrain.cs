namespace Actors.Printing;

/// <inheritdoc cref="IPrintFileGrain"/>
internal sealed class PrintFileGrain(
    [PersistentState(PrintFileState.Name)] IPersistentState<PrintFileState> state,
    IFileStore files,
    PrintRecords prints,
    PrintFileList fileList,
    FileExpiryStore expiries,
    FileLifetime lifetime,
    PrintingInstruments instruments,
    IOptions<PrintingOptions> options,
    TimeProvider time
) : Grain, IPrintFileGrain, IMayBeEmpty
{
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

    public async Task<bool> AddToHelpDeskListAsync()
    {
        if (UnexpiredFile is not { StoredName: not null } file)
        {
            return false;
        }

        var createdAt = file.ExpiresAt - await lifetime.GetAsync(file.IsGuest, CancellationToken.None);
        await fileList.UpsertAsync(file.ToFileInfo(Pin), createdAt, CancellationToken.None);
        await fileList.ShowLatestPrintAsync(file.Id, CancellationToken.None);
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
        if (allowance is { Refusal: null } && file.Sheets > allowance.Left)
        {
            await fileList.MarkOverLimitAsync([new(Guid.Empty, file.Sheets, File: file.Id)], CancellationToken.None);
        }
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

        if (file.StoredName is { } name)
        {
            foreach (var print in await prints.ListOpenOfFilesAsync([file.Id], CancellationToken.None))
            {
                await GrainFactory.GetTerminalGrain(print.Terminal).WithdrawFileAsync(file.Id);
            }

            await fileList.DeleteAsync(file.Id, CancellationToken.None);
            await files.DeleteAsync(name, CancellationToken.None);
        }

        await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        _file = null;
    }
}
