namespace Actors.Api.Printing;

/// <summary>Handles "Nothing came out": cancels a job that has not begun, or asks staff for a refund.</summary>
internal sealed class MissingPrints(
    IGrainFactory grains,
    RefundRequestStore requests,
    TerminalNames names,
    TimeProvider time
)
{
    private const int MaxListedPrints = 10;

    /// <summary>Returns the latest prints of a file, newest first.</summary>
    /// <param name="job">The file's latest job, or null if its terminal no longer remembers it.</param>
    public async Task<ImmutableArray<FilePrint>> ListAsync(
        PrintFileInfo file,
        PrintJobInfo? job,
        CancellationToken cancellationToken
    )
    {
        if (file.QuotaAccount is null)
        {
            return [];
        }

        var prints = await requests.ListPrintsOfFileAsync(file.Id, MaxListedPrints, cancellationToken);
        if (FindUnchargedPrint(file, job) is { } latest && !prints.Any(print => print.Id == latest.Id))
        {
            prints = [.. prints.Add(latest).OrderByDescending(print => print.At)];
        }

        var listed = ImmutableArray.CreateBuilder<FilePrint>();
        foreach (var print in prints)
        {
            var name = await names.FindAsync(print.Terminal, cancellationToken);
            listed.Add(new(print.Id, print.At, name, print.Sheets, print.Refund));
        }

        return listed.ToImmutable();
    }

    /// <summary>Reports one print of a file as missing. The caller must be the owner. Idempotent.</summary>
    /// <exception cref="ProblemException">The print does not count, or too many requests are open.</exception>
    public async Task<MissingPrintOutcome> ReportAsync(
        PrintFileInfo file,
        Guid printId,
        CancellationToken cancellationToken
    )
    {
        var prints = await requests.ListPrintsOfFileAsync(file.Id, MaxListedPrints, cancellationToken);
        var print = prints.FirstOrDefault(print => print.Id == printId);
        if (print is { Refund: { } status })
        {
            return new(IsCancelled: false, status);
        }

        if (print is not null)
        {
            var snapshot = await grains.GetTerminalGrain(print.Terminal).GetAsync();
            return await RequestRefundAsync(file, print, snapshot, cancellationToken);
        }

        if (file.Job is not { } location)
        {
            throw new ProblemException(PrintProblems.PrintNotCounted);
        }

        var grain = grains.GetTerminalGrain(location.Terminal);
        if ((await grain.GetJobAsync(location.Job))?.FindPrint(file.Id) != printId)
        {
            throw new ProblemException(PrintProblems.PrintNotCounted);
        }

        if (await grain.CancelJobAsync(location.Job) is CancelStatus.Cancelled)
        {
            return new(IsCancelled: true, Refund: null);
        }

        // A job is charged before it ends, so if it has ended meanwhile, the log has its print by now.
        var terminal = await grain.GetAsync();
        var openJob = terminal.GetOpenJobs(file.Id).FirstOrDefault(job => job.Id == location.Job);
        prints = await requests.ListPrintsOfFileAsync(file.Id, MaxListedPrints, cancellationToken);
        print = prints.FirstOrDefault(print => print.Id == printId) ?? FindUnchargedPrint(file, openJob);
        return print is null
            ? throw new ProblemException(PrintProblems.PrintNotCounted)
            : await RequestRefundAsync(file, print, terminal, cancellationToken);
    }

    /// <summary>Returns the print of a file's latest job, if that job may still be charged.</summary>
    private static AccountedPrint? FindUnchargedPrint(PrintFileInfo file, PrintJobInfo? job)
    {
        if (file.Job is not { Terminal: var terminal } || job?.FindPrint(file.Id) is not { } id)
        {
            return null;
        }

        var own = job.ForFile(file.Id);
        var hasEnded = own.Progress.State is PrintState.Done or PrintState.Failed or PrintState.Cancelled;
        return hasEnded || SampleIds.IsSample(terminal)
            ? null
            : new AccountedPrint(id, job.QueuedAt, terminal, own.Sheets, Refund: null);
    }

    private async Task<MissingPrintOutcome> RequestRefundAsync(
        PrintFileInfo file,
        AccountedPrint print,
        TerminalInfo terminal,
        CancellationToken cancellationToken
    )
    {
        var progress = terminal.Jobs.FirstOrDefault(HasPrint)?.ForFile(file.Id).Progress;
        var request = new RefundRequest(
            print.Id,
            file.Id,
            file.QuotaAccount!.Value,
            terminal.Id,
            terminal.GetOpenJobs(file.Id).FirstOrDefault(HasPrint)?.Id,
            print.Sheets,
            print.At,
            time.GetUtcNow(),
            progress?.State,
            progress?.Reason,
            terminal.IsConnected,
            terminal.SeenAt,
            terminal.Printer?.Problem
        );
        var stored = await requests.AddAsync(request, cancellationToken);
        return stored is null
            ? throw new ProblemException(PrintProblems.TooManyRefundRequests)
            : new MissingPrintOutcome(IsCancelled: false, stored.Status);

        bool HasPrint(PrintJobInfo job) => job.FindPrint(file.Id) == print.Id;
    }
}

/// <summary>What became of a print that its owner reported as missing.</summary>
/// <param name="IsCancelled">Whether its job was cancelled, so that nothing is charged.</param>
/// <param name="Refund">The status of the request for a refund, or null if the job was cancelled.</param>
public sealed record MissingPrintOutcome(bool IsCancelled, RefundStatus? Refund);
