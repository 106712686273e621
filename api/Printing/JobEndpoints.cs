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
            .WithSummary("Returns a file and its prints.")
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
        files
            .MapDelete("prints/{printId}", CancelPrintAsync)
            .WithName("cancelOnePrint")
            .WithSummary("Cancels one waiting or paused print of this file. Answers 409 for any other. Idempotent.")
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
        string pin,
        IGrainFactory grains,
        FileStatusReader status,
        CancellationToken cancellationToken
    ) =>
        await grains.GetPrintFileGrain(pin).GetAsync() is { } file
            ? Results.Ok(await status.ReadAsync(file, cancellationToken))
            : PrintProblems.UnknownPin.ToResult();

    private static async Task<IResult> CancelAsync(string pin, IGrainFactory grains, PrintOrders orders)
    {
        var status = await grains.GetPrintFileGrain(pin).GetAsync() is { } file
            ? await orders.CancelJobsAsync(file.Id, force: false, CancellationToken.None)
            : CancelStatus.Unknown;
        return status switch
        {
            CancelStatus.Cancelled => Results.NoContent(),
            CancelStatus.Taken => PrintProblems.JobAlreadyReceived.ToResult(),
            _ => PrintProblems.NoJob.ToResult(),
        };
    }

    private static async Task<IResult> CancelPrintAsync(
        string pin,
        Guid printId,
        IGrainFactory grains,
        PrintRecords records,
        PrintOrders orders
    )
    {
        var file = await grains.GetPrintFileGrain(pin).GetAsync();
        if (await records.FindAsync(printId, CancellationToken.None) is not { } print || print.File != file?.Id)
        {
            return PrintProblems.NoJob.ToResult();
        }

        return await orders.CancelAsync(print, CancelScope.WaitingOrPaused, CancellationToken.None)
            ? Results.NoContent()
            : PrintProblems.JobAlreadyReceived.ToResult();
    }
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
