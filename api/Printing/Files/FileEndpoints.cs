using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Printing;

/// <summary>The legacy API routes that register, upload, download and print files.</summary>
internal static class FileEndpoints
{
    private const int MaxBodyBytes = 64 << 10;
    private const int MaxFilesPerJob = 10;
    private const int BufferBytes = 64 << 10;

    public static void MapFiles(this IEndpointRouteBuilder print)
    {
        print
            .MapPost("/file", RegisterAsync)
            .WithName("registerFile")
            .WithSummary("Creates an empty print file and returns its PIN. Upload the content next.")
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .WithExample(PrintExamples.File, PrintExamples.FileResponse);
        print
            .MapGet("/static/{filename}", DownloadAsync)
            .WithName("getContent")
            .WithSummary("Downloads a PDF. If a legacy terminal downloads it for a job, it counts as printed.")
            .Produces(StatusCodes.Status200OK, contentType: "application/pdf");
        var pins = print
            .MapGroup("/file/{pin}")
            .AddEndpointFilter<PinGuessFilter>()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        // The handler enforces the size limit itself, so that the error response has the legacy API's format.
        pins.MapPost("", UploadEndpoint.UploadAsync)
            .WithName("uploadFile")
            .WithSummary("Uploads the file's content. The content cannot be replaced afterwards.")
            .WithStreamedBody()
            .WithMetadata(new DisableRequestSizeLimitAttribute())
            .ProducesProblem(StatusCodes.Status416RangeNotSatisfiable)
            .WithExample(response: PrintExamples.FileResponse);
        pins.MapGet("", GetAsync)
            .WithName("getFile")
            .WithSummary(
                "Returns the file's download name and print options. "
                    + "If the caller is a terminal, the file counts as printed."
            )
            .ProducesProblem(StatusCodes.Status415UnsupportedMediaType)
            .WithExample(response: PrintExamples.GetFileResponse);
        pins.MapPatch("", ChangeAsync)
            .WithName("changeFile")
            .WithSummary("Updates the file's print options.")
            .ProducesProblem(StatusCodes.Status416RangeNotSatisfiable)
            .WithExample(PrintExamples.Options, PrintExamples.FileResponse);
        pins.MapDelete("", DeleteAsync)
            .WithName("deleteFile")
            .WithSummary(
                "Deletes the file and frees its PIN. "
                    + "Requires the owner's surname and number, or an API token with the print.file.send scope."
            )
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .WithExample(response: PrintExamples.OkResponse);
    }

    public static void MapPrintByQrToken(this IEndpointRouteBuilder print)
    {
        print
            .MapPost("/qr", PrintAsync)
            .WithSummary("Prints files at the terminal that shows this QR token.")
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status415UnsupportedMediaType)
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .WithExample(PrintExamples.PrintRequest, PrintExamples.OkResponse);
        print.MapGet("/qr", TerminalSocketMiddleware.RejectNonWebSocketRequest).ExcludeFromDescription();
    }

    /// <summary>Returns the legacy API's success response, <c>{"status":"ok"}</c>.</summary>
    public static IResult OkResponse() => SnakeJson.ToResult(new { Status = "ok" });

    public static IResult FileResponse(PrintFileInfo file) => SnakeJson.ToResult(new { file.Pin, file.Options });

    private static async Task<IResult> RegisterAsync(HttpContext http, MemberLookup members, FileIntake intake)
    {
        var body = await PrintBodies.ReadAsync<FileBody>(http, MaxBodyBytes);
        var hasOwner = body.Surname is not null && body.Number is not null;
        var (wait, owner, _) = hasOwner ? await members.FindAsync(http, body.Surname!, body.Number!) : default;
        if (wait is { } retryAfter)
        {
            return http.TooManyAttempts(retryAfter);
        }

        if (owner is null && (hasOwner || !Caller.HasScope(http.User, Scopes.PrintFileSend)))
        {
            return PrintProblems.NotAMember.ToResult();
        }

        if (FileBody.GetExtension(body.Filename!) is null)
        {
            return PrintProblems.InvalidFileName.ToResult();
        }

        var command = new ReservePrintFile(
            Guid.NewGuid(),
            body.Filename!,
            body.Source,
            owner,
            PrintOptions.Default.With(body.ToChange())
        );
        var (file, rejection) = await intake.ReserveAsync(
            command,
            UploadQuota.GetQuotaIpAddress(http),
            http.RequestAborted
        );
        return rejection?.ToResult() ?? FileResponse(file!);
    }

    private static async Task<IResult> GetAsync(HttpContext http, IGrainFactory grains, string pin)
    {
        var grain = grains.GetPrintFileGrain(pin);
        var terminal = TerminalNames.GetTerminalId(http.User);
        var (isInQuota, file, limit) = terminal is not null
            ? await grain.FetchForPrintingAsync(terminal)
            : new TakeOutcome(IsInQuota: true, await grain.GetAsync());
        if (!isInQuota)
        {
            return PrintProblems.QuotaExceeded(limit, left: null).ToResult();
        }

        if (file is null)
        {
            return PrintProblems.CreateFilesNotFoundResult(1).ToResult();
        }

        if (file.StoredName is null)
        {
            return PrintProblems.NotUploaded.ToResult();
        }

        var options = terminal is null ? file.Options : file.Options.WithExplicitPages(file.Pages);
        return SnakeJson.ToResult(new { Filename = file.StoredName, Options = options });
    }

    private static async Task<IResult> ChangeAsync(
        HttpContext http,
        IGrainFactory grains,
        IOptions<PrintingOptions> options,
        string pin
    )
    {
        var change = await PrintBodies.ReadAsync<OptionsBody>(http, MaxBodyBytes);
        var outcome = await grains.GetPrintFileGrain(pin).ChangeAsync(change.ToChange());
        return outcome.Status is PrintFileStatus.Done
            ? FileResponse(outcome.File!)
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

        var (wait, owner, _) =
            surname is null || number is null ? default : await members.FindAsync(http, surname, number);
        if (wait is { } retryAfter)
        {
            return http.TooManyAttempts(retryAfter);
        }

        if (!Caller.HasScope(http.User, Scopes.PrintFileSend) && (owner is null || owner.Id != file.Owner?.Id))
        {
            return PrintProblems.NotTheOwner.ToResult();
        }

        await intake.RemoveAsync(file);
        return OkResponse();
    }

    /// <summary>Streams a stored PDF. No API token is required, because the stored name cannot be guessed.</summary>
    private static async Task<IResult> DownloadAsync(
        HttpContext http,
        IFileStore store,
        IGrainFactory grains,
        TimeProvider time,
        string filename
    )
    {
        await using var content = await store.OpenAsync(filename, http.RequestAborted);
        if (content is null)
        {
            return Problem.NotFound.ToResult();
        }

        var response = http.Response;
        response.ContentType = "application/pdf";
        response.ContentLength = content.Length;
        response.Headers.ContentDisposition = "inline; filename=\"document.pdf\"";
        response.Headers.XContentTypeOptions = "nosniff";
        if (http.IsHeadRequest())
        {
            return Results.Empty;
        }

        var buffer = new byte[BufferBytes];
        var left = content.Length;
        while (await content.ReadAsync(buffer, http.RequestAborted) is > 0 and var count)
        {
            left -= count;
            if (left == 0 && TerminalNames.GetTerminalId(http.User) is { } terminal)
            {
                // Record the download before sending the last chunk, because a terminal prints every file that it
                // receives completely. In the other order, a failure to record would resend the job and print it twice.
                // In this order, a lost last chunk prints nothing, and the user can try again with the same PIN.
                await Retry.ExecuteAsync(
                    async _ =>
                    {
                        await grains.GetTerminalGrain(terminal).MarkFetchedAsync(filename);
                        return true;
                    },
                    PrintService.RetryTimeout,
                    time,
                    CancellationToken.None
                );
            }

            await response.Body.WriteAsync(buffer.AsMemory(0, count), http.RequestAborted);
        }

        return Results.Empty;
    }

    /// <summary>Prints at the terminal whose QR code was scanned.</summary>
    private static async Task<IResult> PrintAsync(
        HttpContext http,
        TerminalQrCodes codes,
        PrintService service,
        PinLimiter pins
    )
    {
        var body = await PrintBodies.ReadAsync<PrintByQrTokenBody>(http, MaxBodyBytes);
        return await codes.WithTerminalAsync(http, body.QrToken!, async (terminal, token) =>
        {
            var result = await pins.AttemptAsync(
                pins.GetClient(http),
                body.Surname,
                surname => service.PrintAsync(terminal, token, [.. body.Pins], surname, http.RequestAborted),
                static result => result.IsWrongPin,
                http.RequestAborted
            );
            return result switch
            {
                { Wait: { } wait } => http.TooManyAttempts(wait, result.Problem),
                { Value: { Job: not null } } => OkResponse(),
                _ => result.Value!.ToResult(),
            };
        });
    }

    private sealed record PrintByQrTokenBody(
        [property: Required(AllowEmptyStrings = true, ErrorMessage = PrintBodies.MissingFieldMessage)]
            string? QrToken = null,
        [property: Required(ErrorMessage = PrintBodies.MissingFieldMessage)] ImmutableArray<string>? Files = null,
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
