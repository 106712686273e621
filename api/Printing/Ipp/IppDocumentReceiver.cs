using MimeKit.IO;

namespace Actors.Api.Printing;

/// <summary>Turns the documents of an IPP job into print files.</summary>
/// <remarks>
/// A stored job has one file and one PIN. If an IPP job has several files, each gets a job of its own, whose file ID is
/// derived from that of the IPP job. The IPP job then has no PIN, and completes only if all of these jobs do.
/// </remarks>
internal sealed class IppDocumentReceiver(PrinterService printers, PrinterStore store, FileIntake intake)
{
    public const int MaxFilesPerJob = 20;
    private const string Source = "ipp";

    /// <summary>Receives one document. An empty one is ignored, unless it is the job's only one.</summary>
    /// <param name="job">The job in the state that it had before this document.</param>
    public async Task<PrinterJob> ReceiveAsync(PrinterJob job, IppUpload upload, CancellationToken cancellationToken)
    {
        var printer = upload.Printer;
        using var slot = printers.AcquireUploadSlot(printer);
        await using var spool = intake.CreateSpoolFile(job.File, printer.Owner, upload.Address, upload.Attempt);
        var problem = await printers.SpoolAsync(upload.Content, spool, cancellationToken);
        List<FileRange> files = problem is null ? FindFiles(spool.Path, job.Settings.Options.Copies) : [];
        var isOneFile = files is [] || (files is [var only] && only.End == new FileInfo(spool.Path).Length);
        if (job.State is PrinterJobState.Pending && upload.IsLast && isOneFile)
        {
            return problem is null
                ? await printers.StoreAsync(printer, job, Source, spool, upload.Address, cancellationToken)
                : await printers.RejectAsync(printer, job, problem, cancellationToken);
        }

        if (files.Count > 1)
        {
            // The document's name is that of its first file only.
            upload = upload with { Name = null };
        }

        var number = (await ListFileJobsAsync(printer, job, cancellationToken)).Count + 1;
        if (problem is not null)
        {
            await RejectFileAsync(job, number, upload, problem, cancellationToken);
        }

        foreach (var file in files)
        {
            if (number > MaxFilesPerJob)
            {
                await RejectFileAsync(job, number, upload, PrintProblems.TooManyFilesInJob, cancellationToken);
                break;
            }

            var fileJob = await AddFileJobAsync(job, number, upload, cancellationToken);
            try
            {
                await using var document = File.OpenRead(spool.Path);
                await using var content = new BoundedStream(document, file.Start, file.End, leaveOpen: true);
                await StoreFileAsync(fileJob, content, upload, cancellationToken);
            }
            catch
            {
                // The caller aborts only the IPP job.
                await store.TryAdvanceJobAsync(fileJob, PrinterJobState.Aborted);
                throw;
            }

            number++;
        }

        return upload.IsLast
            ? await CloseAsync(printer, job, cancellationToken)
            : job with
            {
                State = PrinterJobState.Processing,
            };
    }

    /// <summary>Returns whether another request is receiving a job's first document, or storing a file of it.</summary>
    public async Task<bool> IsBusyAsync(OwnedPrinter printer, PrinterJob job, CancellationToken cancellationToken)
    {
        var files = await ListFileJobsAsync(printer, job, cancellationToken);
        return job.State is PrinterJobState.Processing && (files.Count == 0 || files.Exists(file => !file.HasEnded));
    }

    /// <summary>Ends a job that gets no more documents. It is aborted if it has no file, or if one failed.</summary>
    public async Task<PrinterJob> CloseAsync(OwnedPrinter printer, PrinterJob job, CancellationToken cancellationToken)
    {
        var files = await ListFileJobsAsync(printer, job, cancellationToken);
        var isComplete = files.Count > 0 && files.TrueForAll(file => file.State is PrinterJobState.Completed);
        await store.TryAdvanceJobAsync(job, isComplete ? PrinterJobState.Completed : PrinterJobState.Aborted);
        return await store.FindJobAsync(printer.Id, job.Id, cancellationToken) ?? job;
    }

    private static List<FileRange> FindFiles(string path, int copies)
    {
        using var document = File.OpenRead(path);
        return ConcatenatedFiles.Find(document, copies);
    }

    private static Guid GetFileId(PrinterJob job, int number) =>
        HashedUuid.Create(Encoding.UTF8.GetBytes($"{job.File} {number}"));

    private async Task<List<PrinterJob>> ListFileJobsAsync(
        OwnedPrinter printer,
        PrinterJob job,
        CancellationToken cancellationToken
    )
    {
        var ids = Enumerable.Range(1, MaxFilesPerJob + 1).Select(number => GetFileId(job, number)).ToHashSet();
        return [.. (await store.ListJobsAsync(printer.Id, cancellationToken)).Where(other => ids.Contains(other.File))];
    }

    private async Task<PrinterJob> AddFileJobAsync(
        PrinterJob job,
        int number,
        IppUpload upload,
        CancellationToken cancellationToken
    )
    {
        // CUPS names a job after its first file, and does not send the names of the others.
        var numberedName = number == 1 ? job.Name : $"{job.Name} ({number})";
        var name = IppPrinter.SanitizeName(upload.Name ?? numberedName, job.Name);
        var id = GetFileId(job, number);
        var added = await store.AddJobAsync(upload.Printer.Id, id, name, job.User, job.Settings, cancellationToken);
        return await store.TryAdvanceJobAsync(added, PrinterJobState.Processing)
            ? added
            : throw new TimeoutException("This job is already receiving another document.");
    }

    private async Task StoreFileAsync(
        PrinterJob fileJob,
        Stream content,
        IppUpload upload,
        CancellationToken cancellationToken
    )
    {
        // Use another upload key, so that this copy does not count as a retry of the request that it is part of.
        var attempt = upload.Attempt with { UploadKey = $"file {fileJob.File}" };
        await printers.SpoolAndStoreAsync(
            upload.Printer,
            fileJob,
            Source,
            content,
            upload.Address,
            attempt,
            cancellationToken
        );
    }

    /// <summary>Records a failed file. The first one beyond the limit stands for all later ones.</summary>
    private async Task RejectFileAsync(
        PrinterJob job,
        int number,
        IppUpload upload,
        Problem problem,
        CancellationToken cancellationToken
    )
    {
        if (number <= MaxFilesPerJob + 1)
        {
            var fileJob = await AddFileJobAsync(job, number, upload, cancellationToken);
            await printers.RejectAsync(upload.Printer, fileJob, problem, cancellationToken);
        }
    }
}

/// <summary>The document of a Print-Job or Send-Document request.</summary>
/// <param name="Name">The document's own name, or null.</param>
/// <param name="IsLast">Whether the job has no further documents.</param>
/// <param name="Address">The sender's IP address, for the storage quota.</param>
internal sealed record IppUpload(
    OwnedPrinter Printer,
    Stream Content,
    string? Name,
    bool IsLast,
    string? Address,
    UploadAttempt Attempt
);
