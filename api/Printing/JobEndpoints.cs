namespace Actors.Api.Printing;

/// <summary>The routes that upload documents in any format, and track and cancel their jobs.</summary>
internal static class JobEndpoints
{
    public static void MapJobs(this IEndpointRouteBuilder api)
    {
        api.MapGet("/configuration", GetConfigurationAsync)
            .WithName("getPrintConfiguration")
            .WithSummary("Returns the route prefix, limits and supported formats of the print service.")
            .Produces<PrintConfiguration>();
        api.MapPost("/claims", (NewTerminalClaim body, HttpContext http, TerminalQrCodes codes) =>
                codes.ExchangeForClaimAsync(http, body.QrToken)
            )
            .WithName("claimTerminal")
            .WithSummary(
                "Exchanges a terminal's short-lived QR token for a claim. "
                    + "The claim can be used once in place of the QR token, within ten minutes."
            )
            .Produces<TerminalClaim>()
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        // This is a POST so that the QR token, which allows printing, stays out of URLs and logs.
        api.MapPost("/terminal-printer", (TerminalPrinterRequest body, HttpContext http, TerminalQrCodes codes) =>
                codes.DescribePrinterAsync(http, body.QrToken)
            )
            .WithName("getTerminalPrinter")
            .WithSummary("Returns the abilities and the fault of the printer at the terminal of a QR token or claim.")
            .Produces<TerminalPrinter>()
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        var files = api.MapGroup("/files/{pin}").RequireKnownPin();
        files
            .MapGet("", GetAsync)
            .WithName("getPrintFile")
            .WithSummary("Returns a file and the state of its latest job.")
            .Produces<PrintFileResponse>();
        files
            .MapPut("document", UploadEndpoint.UploadAndConvertAsync)
            .WithName("convertFile")
            .WithSummary(
                "Uploads the file's content in any supported format and converts it to an A4 PDF. "
                    + "The content cannot be replaced afterwards. With fill=true, a photo is cropped to fill the page."
            )
            .ReadsFile("application/octet-stream")
            .WithStreamedBody()
            .WithMetadata(new Microsoft.AspNetCore.Mvc.DisableRequestSizeLimitAttribute())
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status416RangeNotSatisfiable);
        files
            .MapDelete("job", CancelAsync)
            .WithName("cancelPrint")
            .WithSummary("Cancels all waiting jobs with this file. Answers 409 if one has already begun.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> GetConfigurationAsync(
        HttpRequest request,
        TerminalQrCodes codes,
        DocumentConverter converter,
        FileLifetime fileLifetime,
        GuestStore guests,
        TerminalPrinterList printers,
        IOptions<PrintingOptions> options
    )
    {
        var print = options.Value;
        var guestSettings = await guests.ReadSettingsAsync(request.HttpContext.RequestAborted);
        var lifetime = await fileLifetime.GetAsync(request.HttpContext.RequestAborted);
        return Results.Ok(
            new PrintConfiguration(
                print.Prefix,
                print.MaxSize,
                print.MaxPageCount,
                (int)lifetime.TotalHours,
                print.PinLength,
                print.PinSymbols,
                codes.GetPrefix(request),
                print.QrTokenLength,
                (await converter.GetPrintableFormatsAsync()).Formats,
                OfferedOptions.From(await printers.CountAsync(request.HttpContext.RequestAborted)),
                guestSettings.IsEnabled ? guestSettings.SheetsPerDevice : null
            )
        );
    }

    private static async Task<IResult> GetAsync(
        HttpContext http,
        IGrainFactory grains,
        TerminalNames names,
        MissingPrints missingPrints,
        string pin
    )
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { } file)
        {
            return PrintProblems.UnknownPin.ToResult();
        }

        var job = file.Job is { } place ? await grains.GetTerminalGrain(place.Terminal).GetJobAsync(place.Job) : null;
        var prints = await missingPrints.ListAsync(file, job, http.RequestAborted);
        job = job?.ForFile(file.Id);
        var terminal = file.Job?.Terminal;
        if (file.TakenAt is { } takenAt && (job is null || job.QueuedAt < takenAt))
        {
            // A print-api terminal fetched the file by PIN, which creates no job. Report that print as a job that the
            // terminal has received.
            var progress = new PrintProgress(PrintState.Taken, Sheet: null, Of: null, Reason: null);
            terminal = file.TakenBy;
            job = new PrintJobInfo(file.Id, Files: 1, file.Sheets, progress, takenAt);
        }

        var isInProgress = job?.IsInProgress() is true;
        var needsTerminal = isInProgress || (job is not null && file.Options.TwoSided);
        var terminalInfo = needsTerminal ? await grains.GetTerminalGrain(terminal!).GetAsync() : null;
        if (job is { Progress.State: PrintState.Queued })
        {
            // Tell the user what the job is waiting for, such as a jam in the job before it.
            job = job with { Progress = job.Progress with { Reason = terminalInfo?.Printer?.GetOngoingProblem() } };
        }

        var isSingleSidedInstead = file.Options.TwoSided && terminalInfo is { PrinterAbilities.TwoSided: false };

        // A job in progress is polled every second, and its sheets are already reserved.
        var quota =
            file.QuotaAccount is { } account && !isInProgress
                ? await grains.GetPrintQuotaGrain(account).GetAllowanceAsync(file.Id)
                : null;
        var name = job is null ? null : await names.FindAsync(terminal!, http.RequestAborted);
        return Results.Ok(
            new PrintFileResponse(
                file.Pin,
                file.Name,
                file.StoredName,
                file.Options,
                file.Pages,
                file.Sheets,
                file.ExpiresAt,
                job is null
                    ? null
                    : new PrintJobProgressResponse(
                        job.Id,
                        name,
                        job.Progress.State,
                        job.Progress.Sheet,
                        job.Progress.Of,
                        job.Progress.Reason,
                        job.QueuedAt,
                        job.GetSheetsPrintedBeforeFailure(),
                        job.Sheets - job.GetSheetsPrintedBeforeFailure(),
                        isSingleSidedInstead,
                        isInProgress ? terminalInfo?.GetOfflineSince() : null
                    ),
                file.IsGuest,
                quota
            )
            {
                Prints = prints,
            }
        );
    }

    private static async Task<IResult> CancelAsync(IGrainFactory grains, string pin) =>
        await grains.GetPrintFileGrain(pin).CancelJobsAsync(force: false) switch
        {
            CancelStatus.Cancelled => Results.NoContent(),
            CancelStatus.Taken => PrintProblems.JobAlreadyReceived.ToResult(),
            _ => PrintProblems.NoJob.ToResult(),
        };
}

/// <summary>The settings that a client of the print service needs.</summary>
/// <param name="Prefix">The path prefix of the print-api routes.</param>
/// <param name="MaxSize">The maximum file size in bytes.</param>
/// <param name="MaxSheets">The maximum number of sheets per file.</param>
/// <param name="StorageHours">The number of hours for which a file is kept.</param>
/// <param name="QrTokenPrefix">The text that precedes the QR token in a terminal's QR code.</param>
/// <param name="Formats">The printable formats: pdf, and any that can be converted, such as jpeg and docx.</param>
/// <param name="Options">Whether all, some or none of the terminals print two-sided and in colour.</param>
/// <param name="GuestSheets">The number of sheets that a guest may print a day, or null if guests cannot print.</param>
public sealed record PrintConfiguration(
    string Prefix,
    long MaxSize,
    int MaxSheets,
    int StorageHours,
    int PinLength,
    string PinSymbols,
    string QrTokenPrefix,
    int QrTokenLength,
    ImmutableArray<string> Formats,
    OfferedOptions Options,
    int? GuestSheets
);

/// <summary>A file to print.</summary>
/// <param name="Name">The file name that the owner provided.</param>
/// <param name="StoredName">The name under which the PDF can be downloaded, or null before the upload.</param>
/// <param name="Pages">The number of pages in the document, or 0 before the upload.</param>
/// <param name="Sheets">The number of sheets needed with the current options, or 0 before the upload.</param>
/// <param name="ExpiresAt">The time at which the file is deleted.</param>
/// <param name="Job">The latest job, or null if the file has not been printed recently.</param>
/// <param name="IsGuest">Whether a guest sent the file.</param>
/// <param name="Allowance">The sheets of the sender. Null without a limit, or while a job is in progress.</param>
public sealed record PrintFileResponse(
    string Pin,
    string Name,
    string? StoredName,
    PrintOptions Options,
    int Pages,
    int Sheets,
    DateTimeOffset ExpiresAt,
    PrintJobProgressResponse? Job,
    bool IsGuest = false,
    SheetAllowance? Allowance = null
)
{
    /// <summary>The latest ten prints that count or will count, with their refunds, newest first.</summary>
    public ImmutableArray<FilePrint> Prints { get; init; } = [];
}

/// <summary>The progress of a file's print job. The numbers count only the sheets of this file.</summary>
/// <param name="TerminalName">The terminal's name, or null.</param>
/// <param name="Sheet">The number of the sheet being printed, or null if the terminal has not reported it.</param>
/// <param name="Of">The total number of sheets, if the terminal reported it.</param>
/// <param name="Reason">Why the job is waiting, has stopped or has failed, if the terminal reported a reason.</param>
/// <param name="Printed">For a failed job, the sheets that came out and were charged. Otherwise null.</param>
/// <param name="Refunded">For a failed job, the sheets that did not come out. Otherwise null.</param>
/// <param name="IsSingleSidedInstead">Whether the file is set to two-sided, which this terminal cannot print.</param>
/// <param name="TerminalOfflineSince">For a job in progress, since when its terminal has been offline, or null.</param>
public sealed record PrintJobProgressResponse(
    Guid Id,
    string? TerminalName,
    PrintState State,
    int? Sheet,
    int? Of,
    string? Reason,
    DateTimeOffset QueuedAt,
    int? Printed,
    int? Refunded,
    bool IsSingleSidedInstead = false,
    DateTimeOffset? TerminalOfflineSince = null
);
