namespace Actors.Api.Printing;

/// <summary>Describes a file and its prints to its sender.</summary>
internal sealed class FileStatusReader(IGrainFactory grains, PrintRecords records, TerminalNames names)
{
    private const int MaxListedPrints = 10;

    public async Task<PrintFileResponse> ReadAsync(PrintFileInfo file, CancellationToken cancellationToken)
    {
        var prints = await records.ListOfFilesAsync([file.Id], cancellationToken);
        if (prints.Any(print => print.IsOpen))
        {
            // After a restart, a terminal ends its overdue prints only once it is called.
            await Task.WhenAll(prints.Where(print => print.IsOpen).Select(GetTerminalAsync));
            prints = await records.ListOfFilesAsync([file.Id], cancellationToken);
        }

        var shown =
            prints.Length > 1 ? await records.FindCurrentAsync(file.Id, cancellationToken) : prints.FirstOrDefault();

        // A print in progress is polled every second, and its sheets are already reserved.
        var allowance =
            file.QuotaAccount is { } account && shown is not { IsInProgress: true }
                ? await grains.GetPrintQuotaGrain(account).GetAllowanceAsync(file.Id)
                : null;
        return new PrintFileResponse(
            file.Pin,
            file.Name,
            file.StoredName,
            file.Options,
            file.Pages,
            file.Sheets,
            file.ExpiresAt,
            shown is null ? null : await DescribeJobAsync(file, shown, cancellationToken),
            file.IsGuest,
            allowance
        )
        {
            Prints = await DescribeAsync(prints.Where(print => print.IsCounted), cancellationToken),
            UncountedPrints = await DescribeAsync(prints.Where(print => !print.IsCounted), cancellationToken),
        };
    }

    private Task<TerminalInfo> GetTerminalAsync(PrintRecord print) =>
        grains.GetTerminalGrain(print.Terminal).GetAsync();

    private async Task<PrintJobProgressResponse> DescribeJobAsync(
        PrintFileInfo file,
        PrintRecord print,
        CancellationToken cancellationToken
    )
    {
        var terminal = print.IsInProgress || file.Options.TwoSided ? await GetTerminalAsync(print) : null;
        var isCutShort = print.State is PrintState.Failed or PrintState.Cancelled or PrintState.Unknown;

        // Tell the user what a job is waiting for, such as a jam in the job before it.
        var reason = print.State is PrintState.Queued ? terminal?.Printer?.GetOngoingProblem() : print.Reason;
        return new(
            print.Job ?? print.Id,
            await names.FindAsync(print.Terminal, cancellationToken),
            print.State,
            print.Sheet,
            print.Sheet is null ? null : print.Ordered,
            reason,
            print.QueuedAt,
            isCutShort ? print.Sheets : null,
            isCutShort ? print.Ordered - print.Sheets : null,
            file.Options.TwoSided && terminal is { PrinterAbilities.TwoSided: false },
            print.IsInProgress ? terminal?.GetOfflineSince() : null
        );
    }

    private async Task<ImmutableArray<FilePrint>> DescribeAsync(
        IEnumerable<PrintRecord> prints,
        CancellationToken cancellationToken
    )
    {
        var listed = ImmutableArray.CreateBuilder<FilePrint>();
        foreach (var print in prints.Take(MaxListedPrints))
        {
            listed.Add(FilePrint.From(print, await names.FindAsync(print.Terminal, cancellationToken)));
        }

        return listed.ToImmutable();
    }
}
