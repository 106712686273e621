using System.Runtime.CompilerServices;

namespace Actors.Api.Printing;

/// <summary>The help desk operations, with which staff search and manage members' files.</summary>
/// <remarks>
/// They require a separate scope, because they can reveal a PIN, and a PIN gives access to the file's content.
/// </remarks>
internal sealed class HelpDeskService(
    IGrainFactory grains,
    PrintFileList list,
    GuestStore guests,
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
            counts.GetValueOrDefault(PrintFileList.FailedStage)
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
            stage is not (null or PrintFileList.WaitingStage or PrintFileList.PrintedStage or PrintFileList.FailedStage)
        )
        {
            throw ProblemException.ForField("stage", Translatable("'stage' must be waiting, printed or failed."));
        }

        await access.RecordReadAsync();
        var page = await list.SearchAsync(query, stage, cancellationToken);
        var terminals = await names.LoadAllAsync(cancellationToken);
        var ownedFileIds = page.Items.Where(file => file.Owner is not null).Select(file => file.Id);
        var guestFiles = await guests.ListFilesAsync(page.Items.Select(file => file.Id), cancellationToken);
        var guestFileIds = guestFiles.Select(guest => guest.File).ToHashSet();
        var prints = await list.ListPrintsAsync(ownedFileIds.Concat(guestFileIds), cancellationToken);
        var charges = prints.ToLookup(
            row => row.Print.File,
            row => new PrintCharge(row.Print.Id, row.Print.At, row.Print.Sheets, row.IsRefunded)
        );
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
            [.. charges[file.Id]],
            guestFileIds.Contains(file.Id)
        ));
    }

    public Task<string> ShowPinAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(caller, id, file => Task.FromResult(file.Pin), cancellationToken);

    public Task CancelJobAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            id,
            async file =>
            {
                var status = await grains.GetPrintFileGrain(file.Pin).CancelJobsAsync(force: true);
                if (status is not CancelStatus.Cancelled)
                {
                    throw new ProblemException(PrintProblems.NoJob);
                }

                return true;
            },
            cancellationToken
        );

    /// <summary>Refunds a print to its owner's quota. The print remains in the statistics.</summary>
    public Task RefundPrintAsync(Caller caller, Guid id, Guid printId, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            id,
            async _ =>
            {
                var prints = await list.ListPrintsAsync([id], cancellationToken);
                var print = prints.FirstOrDefault(row => row.Print.Id == printId).Print;
                if (print is not { Member: { } member })
                {
                    throw new ProblemException(
                        Problem.NotFound,
                        Translatable("No such print was charged to this file's owner.")
                    );
                }

                return await grains.GetPrintQuotaGrain(member).GrantSheetsAsync(print.Id, print.Sheets);
            },
            cancellationToken
        );

    public Task RemoveFileAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            id,
            async file =>
            {
                await uploads.ReleaseAsync(id);
                return await grains.GetPrintFileGrain(file.Pin).DeleteAsync();
            },
            cancellationToken
        );

    private async Task<T> WithFileAsync<T>(
        Caller caller,
        Guid id,
        Func<ListedFile, Task<T>> act,
        CancellationToken cancellationToken,
        [CallerMemberName] string action = ""
    )
    {
        var file = await list.FindAsync(id, cancellationToken);
        return await actions.RunAsync(
            caller,
            PrintScopes.FileService,
            $"file {id} {file?.Owner}",
            ActAsync,
            describe: null,
            action
        );

        async Task<T> ActAsync()
        {
            // The file may have expired, and its PIN may now belong to another file.
            if (file is null || (await grains.GetPrintFileGrain(file.Pin).GetAsync())?.Id != id)
            {
                throw new ProblemException(
                    Problem.NotFound,
                    Translatable("This file was deleted or has expired. Its owner has to upload it again.")
                );
            }

            return await act(file);
        }
    }
}
