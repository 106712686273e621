using Microsoft.AspNetCore.Mvc;
using static Actors.Api.Printing.PrintApiResponses;

namespace Actors.Api.Printing;

/// <summary>The print-api routes that register, upload, download and print files.</summary>
internal static class FileEndpoints
{
    private const int MaxBodyBytes = 64 << 10;
    private const int MaxFilesPerJob = 10;

    public static void MapFiles(this IEndpointRouteBuilder print)
    {
        print
            .MapPost("/file", RegisterAsync)
            .WithName("registerFile")
            .WithSummary(
                "Creates an empty print file and returns its PIN. Upload the content next. "
                    + "If guest printing is on, an X-Guest-Key header can replace the surname and number."
            )
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .ProducesPrintApiValidationErrors()
            .ReadsGuestKey()
            .Produces<PrintApiFile>()
            .WithExample(PrintExamples.RegisterFileRequest, PrintExamples.FileResponse);
        print
            .MapGet("/static/{filename}", (HttpContext http, FileDownloads downloads, string filename) =>
                downloads.DownloadAsync(http, filename)
            )
            .WithName("getContent")
            .WithSummary(
                "Downloads a PDF. If a print-api terminal downloads it for a job or a PIN, it counts as printed."
            )
            .ProducesFile("application/pdf");
        var pins = print.MapGroup("/file/{pin}").RequireKnownPin().ProducesProblem(StatusCodes.Status403Forbidden);
        // The handler enforces the size limit itself, so that the error response has print-api's format.
        pins.MapPost("", UploadEndpoint.UploadPrintApiPdfAsync)
            .WithName("uploadFile")
            .WithSummary("Uploads the file's content. The content cannot be replaced afterwards.")
            .WithDescription(
                "Send the PDF as the `file` field of a multipart form, or as the body with any other type."
            )
            .ReadsBody(typeof(PrintApiUpload), "multipart/form-data")
            .ReadsFile("application/pdf", "application/octet-stream")
            .WithStreamedBody()
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .ProducesProblem(StatusCodes.Status416RangeNotSatisfiable)
            .Produces<PrintApiFile>()
            .WithExample(response: PrintExamples.FileResponse);
        pins.MapGet("", GetAsync)
            .WithName("getFile")
            .WithSummary(
                "Returns the file's download name and print options. "
                    + "If the caller is a terminal, the sheets are reserved, and charged by the download."
            )
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .ProducesProblem(StatusCodes.Status415UnsupportedMediaType)
            .Produces<PrintApiDownload>()
            .WithExample(response: PrintExamples.GetFileResponse);
        pins.MapPatch("", ChangeOptionsAsync)
            .WithName("changeFile")
            .WithSummary("Updates the file's print options.")
            .ProducesProblem(StatusCodes.Status416RangeNotSatisfiable)
            .ProducesPrintApiValidationErrors()
            .Produces<PrintApiFile>()
            .WithExample(PrintExamples.OptionsRequest, PrintExamples.FileResponse);
        pins.MapDelete("", DeleteAsync)
            .WithName("deleteFile")
            .WithSummary(
                "Deletes the file and frees its PIN. "
                    + "Requires the owner's surname and number, or an API token with the print.file.send scope."
            )
            .Produces<PrintApiSuccess>()
            .WithExample(response: PrintExamples.OkResponse);
    }

    public static RouteHandlerBuilder MapPrintByQrToken(this IEndpointRouteBuilder print)
    {
        print.MapGet("/qr", TerminalSocketMiddleware.RejectNonWebSocketRequest).ExcludeFromDescription();
        return print
            .MapPost("/qr", PrintAsync)
            .WithSummary("Prints files at the terminal that shows this QR token.")
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .ProducesPrintApiValidationErrors()
            .ReadsGuestKey()
            .Produces<PrintApiSuccess>()
            .WithExample(PrintExamples.PrintRequest, PrintExamples.OkResponse);
    }

    /// <summary>Returns print-api's success response, <c>{"status":"ok"}</c>.</summary>
    public static IResult CreateOkResponse() => SnakeJson.ToResult(new PrintApiSuccess("ok"));

    public static IResult CreateFileResponse(PrintFileInfo file) =>
        SnakeJson.ToResult(new PrintApiFile(file.Pin, PrintApiOptions.From(file.Options)));

    private static async Task<IResult> RegisterAsync(
        HttpContext http,
        MemberLookup members,
        GuestFiles guests,
        FileIntake intake
    )
    {
        var body = await PrintApiRequestBodies.ReadAsync<RegisterFileRequest>(http, MaxBodyBytes);
        var hasOwner = body.Surname is not null && body.Number is not null;
        var (wait, owner, _) = hasOwner ? await members.FindAsync(http, body.Surname!, body.Number!) : default;
        if (wait is { } retryAfter)
        {
            return http.CreateTooManyAttemptsResult(retryAfter);
        }

        var isGuest = !hasOwner && !Caller.HasScope(http.User, PrintScopes.FileSend);
        var refusal = isGuest ? await guests.FindRefusalAsync(http) : null;
        refusal ??= hasOwner ? members.FindRefusal(owner) : null;
        if (refusal is not null)
        {
            return refusal.ToResult();
        }

        if (RegisterFileRequest.GetExtension(body.Filename!) is null)
        {
            return PrintProblems.InvalidFileName.ToResult();
        }

        var command = new ReservePrintFile(
            Guid.NewGuid(),
            body.Filename!,
            body.Source,
            owner?.Owner,
            PrintOptions.Default.With(body.ToChange())
        );
        var (file, rejection) = isGuest
            ? await guests.RegisterAsync(http, command)
            : await intake.ReservePinAsync(command, FileCountQuota.GetQuotaIpAddress(http), http.RequestAborted);
        return rejection?.ToResult() ?? CreateFileResponse(file!);
    }

    private static async Task<IResult> GetAsync(
        HttpContext http,
        IGrainFactory grains,
        PrintService service,
        string pin
    )
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { } file)
        {
            return PrintProblems.CreateFilesNotFoundResult(1).ToResult();
        }

        if (TerminalNames.GetTerminalId(http.User) is not { } terminal)
        {
            return file.StoredName is { } name
                ? CreateDownloadResponse(name, file.Options)
                : PrintProblems.FileNotUploaded.ToResult();
        }

        var (refusal, print) = await service.LookUpAsync(terminal, file, http.RequestAborted);
        return refusal?.ToResult() ?? CreateDownloadResponse(print!.StoredName, print.Options);
    }

    private static IResult CreateDownloadResponse(string name, PrintOptions options) =>
        SnakeJson.ToResult(new PrintApiDownload(name, PrintApiOptions.From(options)));

    private static async Task<IResult> ChangeOptionsAsync(
        HttpContext http,
        IGrainFactory grains,
        IOptions<PrintingOptions> options,
        string pin
    )
    {
        var change = await PrintApiRequestBodies.ReadAsync<PrintOptionsRequest>(http, MaxBodyBytes);
        var outcome = await grains.GetPrintFileGrain(pin).ChangeAsync(change.ToChange());
        return outcome.Status is PrintFileStatus.Done
            ? CreateFileResponse(outcome.File!)
            : PrintProblems.Create(outcome.Status, pin, options.Value).ToResult();
    }

    private static async Task<IResult> DeleteAsync(
        HttpContext http,
        MemberLookup members,
        FileIntake intake,
        IGrainFactory grains,
        string pin,
        string? surname,
        string? number
    )
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { } file)
        {
            return PrintProblems.CreateUnknownPinResult(pin).ToResult();
        }

        if (file.IsGuest)
        {
            // PinGuessFilter has already checked that the caller may change this file.
            await intake.DeleteFileAsync(file);
            return CreateOkResponse();
        }

        var (wait, owner, _) =
            surname is null || number is null ? default : await members.FindAsync(http, surname, number);
        if (wait is { } retryAfter)
        {
            return http.CreateTooManyAttemptsResult(retryAfter);
        }

        if (!Caller.HasScope(http.User, PrintScopes.FileSend) && (owner is null || owner.Id != file.Owner?.Id))
        {
            return PrintProblems.NotTheOwner.ToResult();
        }

        await intake.DeleteFileAsync(file);
        return CreateOkResponse();
    }

    /// <summary>Prints at the terminal whose QR code was scanned.</summary>
    private static async Task<IResult> PrintAsync(
        HttpContext http,
        TerminalQrCodes codes,
        PrintService service,
        GuestFiles guests,
        PinLimiter pins,
        PinExemptions exemptions,
        IGrainFactory grains
    )
    {
        var body = await PrintApiRequestBodies.ReadAsync<PrintByQrTokenRequest>(http, MaxBodyBytes);
        return await codes.FindTerminalAndRespondAsync(http, body.QrToken!, async (terminal, token) =>
        {
            if (await guests.AreAllOwnAsync(http, body.Pins))
            {
                // The key proves that the PINs are not guessed. A guest has no surname for the limiter to ask for.
                var own = await service.PrintAsync(terminal, token, [.. body.Pins], surname: null, http.RequestAborted);
                return own.Job is null ? own.ToResult() : CreateOkResponse();
            }

            var result = await pins.RunRateLimitedLookupAsync(
                await pins.GetRateLimitKeyAsync(http, grains),
                body.Surname,
                surname => service.PrintAsync(terminal, token, [.. body.Pins], surname, http.RequestAborted),
                static result => result.IsWrongPin,
                http.RequestAborted
            );
            if (
                result.RetryAfter is not null
                && await exemptions.AreExemptAsync(http, [.. body.Pins], body.Surname, result.Problem)
            )
            {
                var exempt = await service.PrintAsync(
                    terminal,
                    token,
                    [.. body.Pins],
                    surname: null,
                    http.RequestAborted
                );
                result = new(RetryAfter: null, exempt);
            }

            return result switch
            {
                { RetryAfter: { } wait } => http.CreateTooManyAttemptsResult(wait, result.Problem),
                { Value: { Job: not null } } => CreateOkResponse(),
                _ => result.Value!.ToResult(),
            };
        });
    }

    /// <summary>The form of an upload.</summary>
    /// <param name="File">The PDF. The part's content type must be one of Print:CONTENT_TYPES.</param>
    private sealed record PrintApiUpload(IFormFile File);

    private sealed record PrintByQrTokenRequest(
        [property: Required(AllowEmptyStrings = true, ErrorMessage = PrintApiRequestBodies.MissingFieldMessage)]
            string? QrToken = null,
        [property: Required(ErrorMessage = PrintApiRequestBodies.MissingFieldMessage)]
            ImmutableArray<string>? Files = null,
        string? Surname = null
    ) : IValidatableObject
    {
        public IEnumerable<string> Pins =>
            Files!.Value.Select(static pin => pin.ToUpperInvariant()).Distinct(StringComparer.Ordinal);

        public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
        {
            if (Files!.Value.Contains(null!) || Pins.Count() is 0 or > MaxFilesPerJob)
            {
                yield return new($"Set should have 1 to {MaxFilesPerJob} strings", ["files"]);
            }
        }
    }
}
