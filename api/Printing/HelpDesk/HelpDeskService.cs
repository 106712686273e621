namespace Actors.Api.Printing;

/// <summary>The help desk operations, with which staff search and manage members' files.</summary>
/// <remarks>
/// They require a separate scope, because they can reveal a PIN, and a PIN gives access to the file's content.
/// </remarks>
internal sealed class HelpDeskService(
    IGrainFactory grains,
    PrintFileList list,
    GuestStore guests,
    JobReleaseStore releases,
    PrintRecords records,
    PrintOrders orders,
    TerminalNames names,
    FileCountQuota uploads,
    StaffActions actions
)
{
    public async Task<FileCounts> CountFilesAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.FileService);
        var counts = await list.CountByStageAsync(cancellationToken);
        return new(
            counts.GetValueOrDefault(PrintFileList.WaitingStage),
            counts.GetValueOrDefault(PrintFileList.PrintedStage),
            counts.GetValueOrDefault(PrintFileList.FailedStage),
            await list.CountOverLimitAsync(cancellationToken)
        );
    }

    public async Task<ListPage<HelpDeskFile>> SearchFilesAsync(
        Caller caller,
        ListQuery query,
        string? stage,
        CancellationToken cancellationToken
    )
    {
        var access = actions.Authorize(caller, PrintScopes.FileService);
        if (
            stage
            is not (
                null
                or PrintFileList.WaitingStage
                or PrintFileList.PrintedStage
                or PrintFileList.FailedStage
                or PrintFileList.OverLimitFilter
            )
        )
        {
            throw ProblemException.ForField(
                "stage",
                Translatable("'stage' must be waiting, printed, failed or over-limit.")
            );
        }

        await access.RecordReadAsync(PrintAudit.SearchFiles);
        var page = await list.SearchAsync(query, stage, cancellationToken);
        var terminals = await names.LoadAllAsync(cancellationToken);
        var guestFiles = await guests.ListFilesAsync(page.Items.Select(file => file.Id), cancellationToken);
        var guestFileIds = guestFiles.Select(guest => guest.File).ToHashSet();
        var prints = await records.ListOfFilesAsync(page.Items.Select(file => file.Id), cancellationToken);
        var byFile = prints.ToLookup(print => print.File);
        var statuses = await ListReleaseStatusesAsync(page.Items, cancellationToken);
        return page.Select(file => new HelpDeskFile(
            file.Id,
            file.Name,
            file.Owner,
            file.Sheets,
            file.At,
            file.ExpiresAt,
            file.Stage,
            file.State,
            file.Reason,
            terminals.GetValueOrDefault(file.Terminal ?? ""),
            [
                .. byFile[file.Id]
                    .Where(print => print is { Member: not null, Sheets: > 0 })
                    .Reverse()
                    .Select(PrintCharge.From),
            ],
            guestFileIds.Contains(file.Id),
            statuses.GetValueOrDefault(file.Id)
        )
        {
            Prints =
            [
                .. byFile[file.Id].Select(print => FilePrint.From(print, terminals.GetValueOrDefault(print.Terminal))),
            ],
        });
    }

    public Task<string> ShowPinAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(caller, PrintAudit.ShowPin, id, file => Task.FromResult(file.Pin), cancellationToken);

    public Task CancelJobAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            PrintAudit.CancelJob,
            id,
            async _ =>
            {
                var status = await orders.CancelJobsAsync(id, force: true, CancellationToken.None);
                if (status is not CancelStatus.Cancelled)
                {
                    throw new ProblemException(PrintProblems.NoJob);
                }

                return true;
            },
            cancellationToken
        );

    public Task RemoveFileAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            PrintAudit.RemoveFile,
            id,
            async file =>
            {
                await uploads.ReleaseAsync(id);
                return await grains.GetPrintFileGrain(file.Pin).DeleteAsync();
            },
            cancellationToken
        );

    public async Task<JobReleaseStatus> GetJobReleaseAsync(Caller caller, Guid id, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PrintScopes.FileService);
        var file = await list.FindAsync(id, cancellationToken) ?? throw CreateFileGoneException();
        return await ReadReleaseStatusAsync(file, (await releases.GetAsync(id, cancellationToken)).Sheets);
    }

    /// <summary>Lets a file print beyond its sender's limit, provided that the excess is what staff saw.</summary>
    public async Task ReleaseJobAsync(
        Caller caller,
        Guid id,
        ReleaseJobRequest body,
        CancellationToken cancellationToken
    )
    {
        var before = await releases.GetAsync(id, cancellationToken);
        await WithFileAsync(
            caller,
            PrintAudit.ReleaseJob,
            id,
            ReleaseAsync,
            cancellationToken,
            Math.Max(0, body.Released - before.Sheets)
        );

        async Task<bool> ReleaseAsync(ListedFile file)
        {
            ProblemException.ThrowIfInvalid(body);
            var account = await FindAccountAsync(file);
            var allowance = account is null
                ? null
                : await grains.GetPrintQuotaGrain(account.Value).GetAllowanceAsync(id);
            if (allowance?.Refusal is { } refusal)
            {
                throw new ProblemException(Problem.Conflict, JobReleaseStatus.Explain(refusal));
            }

            if (
                account is null
                || !await grains
                    .GetPrintQuotaGrain(account.Value)
                    .ReleaseJobAsync(id, file.Sheets, body.Released, file.ExpiresAt)
            )
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("The number of sheets over the limit has changed. Check the file again.")
                );
            }

            return true;
        }
    }

    public async Task WithdrawJobReleaseAsync(Caller caller, Guid id, CancellationToken cancellationToken)
    {
        var before = await releases.GetAsync(id, cancellationToken);
        await WithFileAsync(caller, PrintAudit.WithdrawJobRelease, id, WithdrawAsync, cancellationToken, before.Unused);

        async Task<bool> WithdrawAsync(ListedFile file)
        {
            if (
                await FindAccountAsync(file) is { } account
                && !await grains.GetPrintQuotaGrain(account).WithdrawJobReleaseAsync(id)
            )
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("This file is being printed. Cancel the print first.")
                );
            }

            return true;
        }
    }

    private static ProblemException CreateFileGoneException() =>
        new(Problem.NotFound, Translatable("This file was deleted or has expired. Its owner has to upload it again."));

    /// <summary>Reads only the files that exceeded a limit or have a release, because each takes grain calls.</summary>
    private async Task<Dictionary<Guid, JobReleaseStatus>> ListReleaseStatusesAsync(
        IReadOnlyList<ListedFile> files,
        CancellationToken cancellationToken
    )
    {
        var stored = await releases.ListAsync(files.Select(file => file.Id), cancellationToken);
        var byFile = stored.ToDictionary(release => release.File);
        var affected = files
            .Where(file => file.OverLimitAt is not null || byFile.GetValueOrDefault(file.Id)?.Unused > 0)
            .ToList();
        var statuses = await FanOut.SelectAsync(affected, async file =>
            (file.Id, await ReadReleaseStatusAsync(file, byFile.GetValueOrDefault(file.Id)?.Sheets ?? 0))
        );
        return statuses.ToDictionary();
    }

    private async Task<JobReleaseStatus> ReadReleaseStatusAsync(ListedFile file, int released)
    {
        var allowance = await FindAccountAsync(file) is { } account
            ? await grains.GetPrintQuotaGrain(account).GetAllowanceForReleaseAsync(file.Id)
            : null;
        if (allowance?.Refusal is { } refusal)
        {
            // No release would help, but staff can still take back an earlier one.
            var unused = (await releases.GetAsync(file.Id, CancellationToken.None)).Unused;
            return new(file.Sheets, Excess: 0, released, unused, refusal);
        }

        return new(file.Sheets, allowance?.CountExcess(file.Sheets) ?? 0, released, allowance?.Released ?? 0);
    }

    private async Task<long?> FindAccountAsync(ListedFile file)
    {
        var current = await grains.GetPrintFileGrain(file.Pin).GetAsync();
        return current?.Id == file.Id ? current.QuotaAccount : null;
    }

    /// <param name="sheets">The number of sheets that the action concerns, for the audit log.</param>
    private async Task<T> WithFileAsync<T>(
        Caller caller,
        AuditAction action,
        Guid id,
        Func<ListedFile, Task<T>> act,
        CancellationToken cancellationToken,
        int? sheets = null
    )
    {
        var file = await list.FindAsync(id, cancellationToken);
        var about = PrintAuditWords.File + $" {id} " + PrintAuditSubjects.FileOwner(file?.Owner ?? "");
        return await actions.RunAsync(
            caller,
            action,
            PrintScopes.FileService,
            sheets is { } count ? about + ": " + PrintAuditWords.Sheets(count) : about,
            ActAsync
        );

        async Task<T> ActAsync()
        {
            // The file may have expired, and its PIN may now belong to another file.
            if (file is null || (await grains.GetPrintFileGrain(file.Pin).GetAsync())?.Id != id)
            {
                throw CreateFileGoneException();
            }

            return await act(file);
        }
    }
}
