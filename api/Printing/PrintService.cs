namespace Actors.Api.Printing;

/// <summary>Turns each way of asking for a print into a job at a terminal.</summary>
internal sealed class PrintService(
    IGrainFactory grains,
    PrintOrders orders,
    PrintRecords records,
    IOptions<PrintingOptions> options,
    TimeProvider time
)
{
    /// <summary>How long to keep retrying a grain call that gets no response.</summary>
    public static readonly TimeSpan RetryTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Queues the files with these PINs as one job at a terminal. If the job is accepted, its sheets are reserved in
    /// the quotas of the files' owners.
    /// </summary>
    /// <param name="token">The scanned QR token without its prefix, or null for a PIN typed at the terminal.</param>
    /// <param name="surname">The surname that each file's owner must have, or null if the PINs are sufficient.</param>
    public async Task<PrintResult> PrintAsync(
        string terminal,
        string? token,
        ImmutableArray<string> pins,
        string? surname,
        CancellationToken cancellationToken
    )
    {
        // Read the terminal and the files concurrently, to reduce the delay before printing.
        var terminalInfo = grains.GetTerminalGrain(terminal).GetAsync();
        var files = await Task.WhenAll(
            pins.Select(pin =>
                PinSyntax.IsWellFormed(pin)
                    ? grains.GetPrintFileGrain(pin).GetAsync()
                    : Task.FromResult<PrintFileInfo?>(null)
            )
        );
        var state = await terminalInfo;
        var missing = files.Count(file => file is null || !MemberRules.MatchesSurname(file, surname));
        if (missing > 0)
        {
            return PrintProblems.CreateFilesNotFoundResult(missing);
        }

        if (FindUnprintable(terminal, files!) is { } problem)
        {
            return new(problem);
        }

        // A visitor types the PIN again because nothing has come out, not to order another copy.
        var open = token is null
            ? await records.ListOpenOfFilesAsync(files.Select(file => file!.Id), cancellationToken)
            : [];
        if (
            open.Any(print =>
                print.Terminal == terminal && print is { IsInProgress: true, State: not PrintState.Taken }
            )
        )
        {
            return new(PrintProblems.AlreadyQueued);
        }

        var prints = files.Select(file => EffectivePrint.For(file!, state.PrinterAbilities)).ToList();
        if (prints.Exists(print => print.Exceeds(options.Value.MaxPageCount)))
        {
            return PrintProblems.CreateTooLongSingleSidedResult(options.Value);
        }

        var job = new QueuePrintJob(Guid.NewGuid(), token, [.. prints.Select(ToQueuedFile)]);
        var isSingleSidedInstead = prints.Exists(print => print.IsSingleSidedInstead);
        return await SubmitAsync(terminal, job, cancellationToken) switch
        {
            { ExceededQuota: { } refused } => PrintProblems.Create(refused),
            { Status: QueueStatus.UnknownToken } => new(PrintProblems.UnknownQrToken),
            { Status: QueueStatus.Full } => new(PrintProblems.TerminalQueueFull),
            _ => new(
                Problem: null,
                Job: new(job.Id, job.Files.Length, job.Files.Sum(file => file.Sheets), isSingleSidedInstead)
            ),
        };
    }

    /// <summary>Reserves a print for a print-api terminal that has looked up a PIN. Its download charges it.</summary>
    /// <returns>Either the refusal, or the file with the name and the options for that terminal.</returns>
    public async Task<(PrintResult? Refusal, QueuedFile? File)> LookUpAsync(
        string terminal,
        PrintFileInfo file,
        CancellationToken cancellationToken
    )
    {
        if (FindUnprintable(terminal, [file]) is { } problem)
        {
            return (new(problem), null);
        }

        var print = EffectivePrint.For(file, (await grains.GetTerminalGrain(terminal).GetAsync()).PrinterAbilities);
        var job = new QueuePrintJob(Guid.NewGuid(), Token: null, [ToQueuedFile(print)], IsLookup: true);

        // That terminal shows no refusal, so the visitor's own page must.
        if (print.Exceeds(options.Value.MaxPageCount))
        {
            await orders.RecordRefusalAsync(terminal, job, CancelReasons.TooManySheets, cancellationToken);
            return (PrintProblems.CreateTooLongSingleSidedResult(options.Value), null);
        }

        var outcome = await SubmitAsync(terminal, job, cancellationToken);
        if (outcome.ExceededQuota is { } refused)
        {
            await orders.RecordRefusalAsync(terminal, job, GetReason(refused), cancellationToken);
            return (PrintProblems.CreateForLookup(refused), null);
        }

        return outcome.DownloadName is { } name
            ? (null, job.Files[0] with { StoredName = name })
            : (new(PrintProblems.UnknownTerminal), null);
    }

    private static Problem? FindUnprintable(string terminal, PrintFileInfo[] files)
    {
        if (files.Any(file => !PrintingSample.MayPrint(terminal, file)))
        {
            return PrintProblems.SampleMismatch;
        }

        return files.All(file => file.IsUploaded) ? null : PrintProblems.FileNotUploaded;
    }

    private static string GetReason(QuotaOutcome refused) =>
        refused.Refusal switch
        {
            PrintRefusal.GuestPrintingOff => CancelReasons.GuestPrintingOff,
            PrintRefusal.MembershipEnded => CancelReasons.MembershipEnded,
            _ => CancelReasons.OverLimit,
        };

    private static QueuedFile ToQueuedFile(EffectivePrint print)
    {
        var file = print.File;
        return new(
            file.Id,
            file.Pin,
            file.StoredName!,
            file.Options.WithExplicitPages(file.Pages),
            file.Sheets,
            file.QuotaAccount,
            Print: Guid.NewGuid(),
            file.Name,
            file.ExpiresAt
        );
    }

    /// <remarks>A submission that has begun is completed even if its caller leaves.</remarks>
    private Task<PrintSubmissionOutcome> SubmitAsync(
        string terminal,
        QueuePrintJob job,
        CancellationToken cancellationToken
    ) =>
        Retry.ExecuteAsync(
            _ => orders.SubmitAsync(terminal, job, CancellationToken.None),
            RetryTimeout,
            time,
            cancellationToken
        );
}
