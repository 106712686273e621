using System.IO.Compression;

namespace Actors.Api.Printing;

/// <summary>Serves personal printers over IPP Everywhere (RFC 8011, PWG 5100.14).</summary>
/// <remarks>
/// The key in the printer's URI is the only credential, and gives access only to that printer's jobs. A job is
/// completed once its documents are stored as print files. Responses never contain the PIN.
/// </remarks>
internal sealed partial class IppPrinter(
    PrinterService printers,
    PrinterStore store,
    IppDocumentReceiver receiver,
    DocumentConverter converter,
    PublicUrlProvider address,
    OrganisationProvider organisation,
    TimeProvider time,
    IOptions<PrintingOptions> options,
    ILogger<IppPrinter> logger
)
{
    /// <summary>The maximum length of a job name or user name in IPP (RFC 8011, 5.1.3).</summary>
    private const int MaxNameBytes = 255;

    /// <summary>IPP 1.1, used to respond to a request with an unsupported version.</summary>
    private const ushort FallbackVersion = 0x0101;

    private static readonly string[] s_jobStatusAttributes =
    [
        "job-id",
        "job-uri",
        "job-state",
        "job-state-reasons",
        "job-state-message",
    ];

    /// <summary>The supported operations (RFC 8011, 5.4.15, PWG 5100.11 and PWG 5100.13).</summary>
    internal enum Operation
    {
        PrintJob = 0x02,
        ValidateJob = 0x04,
        CreateJob = 0x05,
        SendDocument = 0x06,
        CancelJob = 0x08,
        GetJobAttributes = 0x09,
        GetJobs = 0x0a,
        GetPrinterAttributes = 0x0b,
        CancelMyJobs = 0x39,
        CloseJob = 0x3b,
        IdentifyPrinter = 0x3c,
    }

    /// <summary>The status codes (RFC 8011, appendix B).</summary>
    private enum Status : ushort
    {
        Ok = 0,
        BadRequest = 0x400,
        NotPossible = 0x404,
        NotFound = 0x406,
        FormatNotSupported = 0x40a,
        ValuesNotSupported = 0x40b,
        CompressionNotSupported = 0x40f,
        OperationNotSupported = 0x501,
        VersionNotSupported = 0x503,
        Busy = 0x507,
    }

    public async Task<IResult> HandleAsync(HttpContext http, string key)
    {
        if (await printers.FindByIppKeyAsync(key, http.RequestAborted) is not { } printer)
        {
            return PrintProblems.UnknownPrinter.ToResult();
        }

        IppMessage request;
        try
        {
            request = await IppMessage.ReadAsync(http.Request.Body, http.RequestAborted);
        }
        catch (Exception exception) when (exception is InvalidDataException or EndOfStreamException)
        {
            return Problem.Malformed.ToResult(
                Translatable("This is a printer address. Add it as a printer on your device.")
            );
        }

        var isSupportedVersion = request.Version >> 8 is 1 or 2;
        var context = new IppContext(
            http,
            printer,
            PrinterService.GetIppAddress(address.GetBaseUrl(http.Request), key),
            request,
            []
        );
        Status status;
        try
        {
            status = isSupportedVersion ? await HandleAsync(context) : Status.VersionNotSupported;
        }
        catch (Exception exception) when (Outages.IsOutage(exception) && !http.RequestAborted.IsCancellationRequested)
        {
            // IPP clients retry automatically after a Busy status.
            LogBusy(exception);
            status = Status.Busy;
        }

        http.RequestServices.GetRequiredService<RequestFailures>().Record("IPP", hasFailed: status == Status.Busy);

        List<IppAttributeValues> head =
        [
            new(IppTag.Charset, "attributes-charset", "utf-8"),
            new(
                IppTag.Language,
                "attributes-natural-language",
                IppAttributeBuilder.GetNaturalLanguage(printer.Printer)
            ),
        ];
        var response = new IppMessage(
            isSupportedVersion ? request.Version : FallbackVersion,
            (ushort)status,
            request.Id,
            [(IppTag.Operation, head), .. context.ResponseGroups]
        );
        return Results.Bytes(response.Write(), IppMessage.ContentType);
    }

    /// <summary>Makes a text valid as an IPP name.</summary>
    public static string SanitizeName(string? text, string fallback)
    {
        var name = RegisterFileRequest.Sanitize(text ?? "", MaxNameBytes).Trim();
        while (Encoding.UTF8.GetByteCount(name) > MaxNameBytes)
        {
            name = RegisterFileRequest.Sanitize(name, name.Length - 1);
        }

        return name.Length > 0 ? name : fallback;
    }

    private static List<IppAttributeValues> FilterAttributes(
        IEnumerable<IppAttributeValues> attributes,
        IEnumerable<string> requested,
        string group
    )
    {
        var names = requested.DefaultIfEmpty("all").ToHashSet(StringComparer.Ordinal);
        // media-col-database is returned only when it is requested by name (PWG 5100.7).
        return
        [
            .. attributes.Where(attribute =>
                names.Contains(attribute.Name)
                || (
                    attribute.Name != "media-col-database"
                    && names.Overlaps([
                        "all",
                        IppAttributeBuilder.IsJobTemplate(attribute.Name) ? "job-template" : group,
                    ])
                )
            ),
        ];
    }

    /// <summary>
    /// Returns whether a request is valid under RFC 8011 (4.1.1 and 4.1.4). Its ID must be positive, and its first two
    /// attributes must be the charset and the language.
    /// </summary>
    private static bool IsWellFormed(IppMessage request) =>
        request.Id > 0
        && request.Groups is [(IppTag.Operation, var attributes), ..]
        && attributes is [{ Name: "attributes-charset" }, { Name: "attributes-natural-language" }, ..];

    private async Task<Status> HandleAsync(IppContext context)
    {
        var request = context.Request;
        var uri = request.GetText("printer-uri") ?? request.GetText("job-uri");
        if (uri is null || !IsWellFormed(request))
        {
            return Status.BadRequest;
        }

        var printable = await converter.GetPrintableFormatsAsync();
        var operation = (Operation)request.Code;
        if (
            operation is not Operation.GetPrinterAttributes
            && request.GetText("document-format") is { } format
            && !IppAttributeBuilder.GetMediaTypes(printable).Contains(format)
        )
        {
            return Status.FormatNotSupported;
        }

        if (request.GetText("compression") is not (null or "none" or "gzip"))
        {
            return Status.CompressionNotSupported;
        }

        switch (operation)
        {
            case Operation.GetPrinterAttributes:
                var all = IppAttributeBuilder.GetPrinterAttributes(
                    context.Printer.Printer,
                    context.Uri,
                    address.GetBaseUrl(context.Http.Request),
                    printable,
                    options.Value,
                    organisation.Current,
                    time.GetUtcNow()
                );
                context.ResponseGroups.Add(
                    (IppTag.Printer, FilterAttributes(all, context.RequestedAttributes, "printer-description"))
                );
                return Status.Ok;
            case Operation.IdentifyPrinter:
                return Status.Ok;
            case Operation.ValidateJob or Operation.CreateJob or Operation.PrintJob:
                return await CreateJobAsync(context, operation);
            case Operation.GetJobs or Operation.CancelMyJobs:
                return await ListOrCancelJobsAsync(context, operation);
            case Operation.SendDocument or Operation.CloseJob or Operation.CancelJob or Operation.GetJobAttributes:
                var id = request.GetNumber("job-id")
                    ?? (int.TryParse(uri.AsSpan(uri.LastIndexOf('/') + 1), out var number) ? number : 0);
                return await store.FindJobAsync(context.Printer.Id, id, context.Http.RequestAborted) is { } job
                    ? await HandleJobAsync(context, operation, job)
                    : Status.NotFound;
            default:
                return Status.OperationNotSupported;
        }
    }

    private async Task<Status> CreateJobAsync(IppContext context, Operation operation)
    {
        var request = context.Request;
        var copies = request.GetNumber("copies") ?? 1;
        var sides = request.GetText("sides");
        var ranges = request.GetValues<(int From, int To)>("page-ranges").Select(range => $"{range.From}-{range.To}");
        var pages = PageRanges.Parse(string.Join(',', ranges));
        if (pages is null || copies < 1 || copies > options.Value.MaxPageCount)
        {
            context.ResponseGroups.Add(
                (IppTag.UnsupportedGroup, [new(IppTag.Unsupported, pages is null ? "page-ranges" : "copies", "")])
            );
            return Status.ValuesNotSupported;
        }

        if (operation is Operation.ValidateJob)
        {
            return Status.Ok;
        }

        // Converting to grayscale is not enough: Ghostscript may be missing, and a printer mixes gray from colours.
        var isMonochrome = request.GetText("print-color-mode") is "monochrome" or "process-monochrome" or "bi-level";
        var ticket = new DocumentSettings(
            new PrintOptions(
                pages.Text,
                copies,
                sides is not (null or "one-sided"),
                isMonochrome ? false : null,
                ShortEdge: sides is "two-sided-short-edge"
            ),
            isMonochrome,
            request.GetText("print-scaling") is "fill"
        );
        var job = await store.AddJobAsync(
            context.Printer.Id,
            Guid.NewGuid(),
            SanitizeName(
                request.GetText("job-name") ?? request.GetText("document-name"),
                context.Language.P("print job", "Untitled")
            ),
            context.User,
            ticket,
            context.Http.RequestAborted
        );
        if (operation is Operation.PrintJob)
        {
            job = await ReceiveDocumentAsync(context, job, isLast: true);
        }

        AddJobAttributes(context, job, s_jobStatusAttributes);
        return Status.Ok;
    }

    private async Task<Status> HandleJobAsync(IppContext context, Operation operation, PrinterJob job)
    {
        switch (operation)
        {
            case Operation.GetJobAttributes:
                AddJobAttributes(context, job, context.RequestedAttributes);
                return Status.Ok;
            case Operation.CancelJob:
                return !job.HasEnded && await store.TryAdvanceJobAsync(job, PrinterJobState.Canceled)
                    ? Status.Ok
                    : Status.NotPossible;
            case Operation.SendDocument when context.Request.GetBoolean("last-document") is null:
                return Status.BadRequest;
            case Operation.SendDocument when !job.HasEnded:
                var isFirst = job.State is PrinterJobState.Pending;
                if (isFirst && !await store.TryAdvanceJobAsync(job, PrinterJobState.Processing))
                {
                    return Status.NotPossible;
                }

                job = await ReceiveDocumentAsync(context, job, context.Request.GetBoolean("last-document") is true);
                break;
            // Some clients mark the end of a job again with an empty document. Accept that, but no further content.
            case Operation.SendDocument
                when job.State is not PrinterJobState.Completed
                    || await context.Http.Request.Body.ReadAsync(new byte[1], context.Http.RequestAborted) > 0:
                return Status.NotPossible;
            case Operation.CloseJob when !job.HasEnded:
                if (await receiver.IsBusyAsync(context.Printer, job, context.Http.RequestAborted))
                {
                    // Closing now would abort the job and discard a document that is on its way.
                    return Status.Busy;
                }

                job = await receiver.CloseAsync(context.Printer, job, context.Http.RequestAborted);
                break;
        }

        AddJobAttributes(context, job, s_jobStatusAttributes);
        return Status.Ok;
    }

    private async Task<Status> ListOrCancelJobsAsync(IppContext context, Operation operation)
    {
        var request = context.Request;
        var ids = request.GetValues<int>("job-ids").ToList();
        var isMine = operation is Operation.CancelMyJobs || request.GetBoolean("my-jobs") is true;
        string? which = null;
        if (operation is Operation.GetJobs)
        {
            which = request.GetText("which-jobs") ?? (ids.Count > 0 ? "all" : null);
        }

        var jobs = (await store.ListJobsAsync(context.Printer.Id, context.Http.RequestAborted))
            .Where(job =>
                (which is "all" || job.HasEnded == (which is "completed"))
                && (!isMine || job.User == context.User)
                && (ids.Count == 0 || ids.Contains(job.Id))
            )
            .Take(request.GetNumber("limit") ?? int.MaxValue);
        foreach (var job in jobs)
        {
            if (operation is Operation.GetJobs)
            {
                AddJobAttributes(
                    context,
                    job,
                    context.RequestedAttributes.Any() ? context.RequestedAttributes : ["job-id", "job-uri"]
                );
            }
            else
            {
                await store.TryAdvanceJobAsync(job, PrinterJobState.Canceled);
            }
        }

        return Status.Ok;
    }

    /// <summary>
    /// Receives and stores a job's document. If this throws or is cancelled, the job is marked as aborted.
    /// </summary>
    private async Task<PrinterJob> ReceiveDocumentAsync(IppContext context, PrinterJob job, bool isLast)
    {
        var body = context.Http.Request.Body;
        await using var decompressed = context.Request.GetText("compression") is "gzip"
            ? new GZipStream(body, CompressionMode.Decompress, leaveOpen: true)
            : null;
        try
        {
            // An IPP client creates a new job when it retries, so the job ID does not show which uploads are retries.
            // Instead, treat any upload to this printer as a possible retry of an earlier one.
            var origin = new UploadAttempt($"printer {context.Printer.Id}", context.Http.Abort);
            var upload = new IppUpload(
                context.Printer,
                decompressed ?? body,
                context.Request.GetText("document-name"),
                isLast,
                FileCountQuota.GetQuotaIpAddress(context.Http),
                origin
            );
            return await receiver.ReceiveAsync(job, upload, context.Http.RequestAborted);
        }
        catch
        {
            await store.TryAdvanceJobAsync(job, PrinterJobState.Aborted);
            throw;
        }
    }

    private void AddJobAttributes(IppContext context, PrinterJob job, IEnumerable<string> requested) =>
        context.ResponseGroups.Add(
            (
                IppTag.Job,
                FilterAttributes(
                    IppAttributeBuilder.GetJobAttributes(
                        job,
                        context.Uri,
                        context.Language,
                        options.Value,
                        time.GetUtcNow()
                    ),
                    requested,
                    "job-description"
                )
            )
        );

    [LoggerMessage(Level = LogLevel.Warning, Message = "An IPP request to a personal printer failed during an outage.")]
    private partial void LogBusy(Exception exception);

    /// <summary>An IPP request, and the attribute groups collected for its response.</summary>
    private sealed record IppContext(
        HttpContext Http,
        OwnedPrinter Printer,
        string Uri,
        IppMessage Request,
        List<(IppTag Tag, List<IppAttributeValues> Attributes)> ResponseGroups
    )
    {
        /// <summary>The user name that the client reports. It is not authenticated.</summary>
        public string User => SanitizeName(Request.GetText("requesting-user-name"), "anonymous");

        public Language Language => PrinterTexts.GetLanguage(Printer.Printer);

        public IEnumerable<string> RequestedAttributes => Request.GetValues<string>("requested-attributes");
    }
}
