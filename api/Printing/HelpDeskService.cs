using System.Runtime.CompilerServices;

namespace Actors.Api.Printing;

/// <summary>What the staff do for somebody at a terminal. It has its own scope, since a pin opens the file's content.</summary>
internal sealed class HelpDeskService(
    IGrainFactory grains,
    PrintFileList list,
    TerminalNames names,
    UploadQuota uploads,
    AuditTrail audit
)
{
    public async Task<FileCounts> CountFilesAsync(Caller caller, CancellationToken cancellationToken)
    {
        caller.Needs(Scopes.PrintFileService);
        var counts = await list.CountAsync(cancellationToken);
        return new(
            counts.GetValueOrDefault(PrintFileList.Waiting),
            counts.GetValueOrDefault(PrintFileList.Printed),
            counts.GetValueOrDefault(PrintFileList.Failed)
        );
    }

    public async Task<ListPage<DeskFile>> SearchFilesAsync(
        Caller caller,
        ListQuery query,
        string? stage,
        CancellationToken cancellationToken
    )
    {
        caller.Needs(Scopes.PrintFileService);
        if (stage is not (null or PrintFileList.Waiting or PrintFileList.Printed or PrintFileList.Failed))
        {
            throw new ProblemException(Problem.Invalid, "'stage' is not waiting, printed or failed.");
        }

        await audit.AddAccessAsync(caller);
        var page = await list.SearchAsync(query, stage, cancellationToken);
        var terminals = await names.AllAsync(cancellationToken);
        var charges = (
            await list.ListPrintsAsync(
                page.Items.Where(file => file.Owner is not null).Select(file => file.Id),
                cancellationToken
            )
        ).ToLookup(
            row => row.Print.File,
            row => new PrintCharge(row.Print.Id, row.Print.At, row.Print.Sheets, row.IsRefunded)
        );
        return page.Select(file => new DeskFile(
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
            [.. charges[file.Id]]
        ));
    }

    public Task<string> ShowPinAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(caller, id, file => Task.FromResult(file.Pin), cancellationToken);

    public Task CancelJobAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            id,
            async file =>
                file is { Terminal: { } terminal, Job: { } job }
                && await grains.GetTerminalGrain(terminal).AbandonAsync(job)
                    ? true
                    : throw new ProblemException(PrintProblems.NoJob),
            cancellationToken
        );

    /// <summary>The print stays in the statistics.</summary>
    public Task RefundPrintAsync(Caller caller, Guid id, Guid printId, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            id,
            async _ =>
                (await list.ListPrintsAsync([id], cancellationToken))
                    .FirstOrDefault(row => row.Print.Id == printId)
                    .Print
                    is { Member: { } member } print
                    ? await grains.GetPrintQuotaGrain(member).GrantAsync(print.Id, print.Sheets)
                    : throw new ProblemException(Problem.NotFound, "No such print was counted for this file's owner."),
            cancellationToken
        );

    public Task RemoveFileAsync(Caller caller, Guid id, CancellationToken cancellationToken) =>
        WithFileAsync(
            caller,
            id,
            async file =>
            {
                await uploads.ForgetAsync(id);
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
        return await audit.DoAsync(
            caller,
            Scopes.PrintFileService,
            $"file {id} {file?.Owner}",
            ActAsync,
            describe: null,
            action
        );

        // the file may have expired, and its pin be another one's
        async Task<T> ActAsync() =>
            file is not null && (await grains.GetPrintFileGrain(file.Pin).GetAsync())?.Id == id
                ? await act(file)
                : throw new ProblemException(
                    Problem.NotFound,
                    "This file was deleted or has expired. Its owner has to upload it again."
                )
                {
                    French = "Ce fichier a été supprimé ou a expiré. Son propriétaire doit le déposer de nouveau.",
                    Russian = "Файл удалён или срок его хранения истёк. Владельцу нужно загрузить его снова.",
                };
    }
}
