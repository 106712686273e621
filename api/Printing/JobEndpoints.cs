namespace Actors.Api.Printing;

/// <summary>What the page of those who print asks.</summary>
internal static class JobEndpoints
{
    public static void MapJobs(this IEndpointRouteBuilder api)
    {
        api.MapGet("/configuration", ConfigurationAsync)
            .WithName("printConfiguration")
            .WithSummary("Where printing is, and its limits.")
            .Produces<PrintConfiguration>();
        api.MapPost("/claims", (NewTerminalClaim body, HttpContext http, TerminalCodes codes) =>
                codes.ClaimAsync(http, body.QrToken)
            )
            .WithName("claimTerminal")
            .WithSummary("Exchanges the code on a terminal's screen for one that is good for ten minutes.")
            .Produces<TerminalClaim>()
            .ProducesValidationProblem()
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        var files = api.MapGroup("/files/{pin}")
            .AddEndpointFilter<PinGuessFilter>()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        files
            .MapGet("", GetAsync)
            .WithName("getPrintFile")
            .WithSummary("A file by its pin, and where its newest job is.")
            .Produces<PrintFileBody>();
        files
            .MapPut("document", UploadEndpoint.ConvertAsync)
            .WithName("convertFile")
            .WithSummary(
                "Gives the file its content, once: the body, of any format of the configuration, as a PDF on A4. With fill a photo is cropped to the page."
            )
            .ExpectLongBodies()
            .WithMetadata(new Microsoft.AspNetCore.Mvc.DisableRequestSizeLimitAttribute())
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status413PayloadTooLarge)
            .ProducesProblem(StatusCodes.Status415UnsupportedMediaType)
            .ProducesProblem(StatusCodes.Status416RangeNotSatisfiable);
        files
            .MapDelete("job", CancelAsync)
            .WithName("cancelPrint")
            .WithSummary("Takes the file's job back, with the other files in it, while the terminal does not have it.")
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> ConfigurationAsync(
        HttpRequest request,
        TerminalCodes codes,
        DocumentConverter converter,
        IOptions<PrintingOptions> options
    )
    {
        var print = options.Value;
        return Results.Ok(
            new PrintConfiguration(
                print.Prefix,
                print.MaxSize,
                print.MaxPageCount,
                print.StorageTime,
                print.PinLength,
                print.PinSymbols,
                codes.PrefixOf(request),
                print.QrTokenLength,
                (await converter.DescribeAsync()).Formats
            )
        );
    }

    private static async Task<IResult> GetAsync(HttpContext http, IGrainFactory grains, TerminalNames names, string pin)
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { } file)
        {
            return PrintProblems.UnknownPin.ToResult();
        }

        var job = file.Job is { } place ? await grains.GetTerminalGrain(place.Terminal).GetJobAsync(place.Job) : null;
        var terminal = file.Job?.Terminal;
        if (file.TakenAt is { } takenAt && (job is null || job.QueuedAt < takenAt))
        {
            // print-api's terminal fetches a file by its pin without a job, and reports nothing
            var progress = new PrintProgress(PrintState.Taken, Sheet: null, Of: null, Reason: null);
            (terminal, job) = (file.TakenBy, new PrintJobInfo(file.Id, Files: 1, file.Sheets, progress, takenAt));
        }

        var name = job is null ? null : await names.FindAsync(terminal!, http.RequestAborted);
        return Results.Ok(
            new PrintFileBody(
                file.Pin,
                file.Name,
                file.StoredName,
                file.Options,
                file.Pages,
                file.Sheets,
                file.ExpiresAt,
                job is null
                    ? null
                    : new PrintJobBody(
                        job.Id,
                        name,
                        job.Progress.State,
                        job.Progress.Sheet,
                        job.Progress.Of,
                        job.Progress.Reason,
                        job.QueuedAt
                    )
            )
        );
    }

    private static async Task<IResult> CancelAsync(IGrainFactory grains, string pin)
    {
        if (await grains.GetPrintFileGrain(pin).GetAsync() is not { Job: { } job })
        {
            return PrintProblems.NoJob.ToResult();
        }

        return await grains.GetTerminalGrain(job.Terminal).CancelAsync(job.Job) switch
        {
            CancelStatus.Cancelled => Results.NoContent(),
            CancelStatus.Taken => PrintProblems.JobTaken.ToResult(),
            _ => PrintProblems.NoJob.ToResult(),
        };
    }
}

/// <summary>Where printing is, and its limits.</summary>
/// <param name="Prefix">Where print-api's routes lie.</param>
/// <param name="MaxSize">Largest file in bytes.</param>
/// <param name="MaxSheets">Sheets of one file at most.</param>
/// <param name="QrTokenPrefix">What stands before a QR token.</param>
/// <param name="Formats">What can be printed: pdf, and what the server can convert, such as jpeg and docx.</param>
public sealed record PrintConfiguration(
    string Prefix,
    long MaxSize,
    int MaxSheets,
    int StorageHours,
    int PinLength,
    string PinSymbols,
    string QrTokenPrefix,
    int QrTokenLength,
    ImmutableArray<string> Formats
);

/// <summary>A file to print.</summary>
/// <param name="Name">What its owner calls it.</param>
/// <param name="StoredName">The name of its content; null before the upload.</param>
/// <param name="Pages">How many pages it has; 0 before the upload.</param>
/// <param name="Sheets">How many sheets the options need; 0 before the upload.</param>
/// <param name="ExpiresAt">When it is forgotten.</param>
/// <param name="Job">Its newest job; null when it was not printed of late.</param>
public sealed record PrintFileBody(
    string Pin,
    string Name,
    string? StoredName,
    PrintOptions Options,
    int Pages,
    int Sheets,
    DateTimeOffset ExpiresAt,
    PrintJobBody? Job
);

/// <summary>Where a job is.</summary>
/// <param name="Terminal">The terminal's name, or null.</param>
/// <param name="Sheet">At which sheet, when the terminal says so.</param>
/// <param name="Of">Of how many, when the terminal says so.</param>
/// <param name="Reason">Why it stands or failed, when the terminal says so.</param>
public sealed record PrintJobBody(
    Guid Id,
    string? Terminal,
    PrintState State,
    int? Sheet,
    int? Of,
    string? Reason,
    DateTimeOffset QueuedAt
);
