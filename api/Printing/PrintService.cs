namespace Actors.Api.Printing;

/// <summary>Queues print jobs at terminals.</summary>
internal sealed class PrintService(IGrainFactory grains, IOptions<PrintingOptions> options, TimeProvider time)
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

        if (files.Any(file => !PrintingSample.MayPrint(terminal, file!)))
        {
            return new(PrintProblems.SampleMismatch);
        }

        if (files.Any(file => !file!.IsUploaded))
        {
            return new(PrintProblems.FileNotUploaded);
        }

        // A visitor types the PIN again because nothing has come out, not to order another copy.
        if (token is null && files.SelectMany(file => state.GetOpenJobs(file!.Id)).Any(job => job.IsInProgress()))
        {
            return new(PrintProblems.AlreadyQueued);
        }

        var prints = files.Select(file => EffectivePrint.For(file!, state.PrinterAbilities)).ToList();
        if (prints.Exists(print => print.Exceeds(options.Value.MaxPageCount)))
        {
            return PrintProblems.CreateTooLongSingleSidedResult(options.Value);
        }

        var effectiveFiles = prints.Select(print => print.File);
        ImmutableArray<QueuedFile> queued =
        [
            .. effectiveFiles.Select(file => new QueuedFile(
                file.Id,
                file.Pin,
                file.StoredName!,
                file.Options.WithExplicitPages(file.Pages),
                file.Sheets,
                file.QuotaAccount,
                Guid.NewGuid(),
                file.Name,
                file.ExpiresAt
            )),
        ];
        var command = new QueuePrintJob(Guid.NewGuid(), token, queued);
        var (status, exceededQuota) = await Retry.ExecuteAsync(
            _ => grains.GetPrintSubmissionGrain(terminal).SubmitAsync(command),
            RetryTimeout,
            time,
            cancellationToken
        );
        if (exceededQuota is not null)
        {
            return PrintProblems.Create(exceededQuota);
        }

        if (status is QueueStatus.Queued)
        {
            var job = new QueuedJob(
                command.Id,
                queued.Length,
                queued.Sum(file => file.Sheets),
                prints.Exists(print => print.IsSingleSidedInstead)
            );
            return new(Problem: null, Job: job);
        }

        return new(status is QueueStatus.UnknownToken ? PrintProblems.UnknownQrToken : PrintProblems.TerminalQueueFull);
    }
}
