namespace Actors.Api.Printing;

/// <summary>Everybody's files, for the staff.</summary>
internal static class HelpDeskEndpoints
{
    public static void MapHelpDesk(this IEndpointRouteBuilder api)
    {
        var desk = api.MapGroup("/desk").RequireScope(Scopes.PrintFileService);
        desk.MapGet("counts", (Caller caller, HelpDeskService service, HttpContext http) =>
                service.CountFilesAsync(caller, http.RequestAborted)
            )
            .WithName("countFiles")
            .WithSummary("How many files are waiting, printed and failed.");
        desk.MapGet("files", SearchAsync)
            .WithName("searchFiles")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .WithSummary(
                "Files by surname or file name, without their pins; stage is waiting, printed or failed; sorts by at, owner or sheets."
            );
        var file = desk.MapGroup("files/{fileId}").ProducesProblem(StatusCodes.Status404NotFound);
        file.MapPost("pin", ShowPinAsync)
            .WithName("showPin")
            .WithSummary("The file's pin; the security log has who asked.");
        file.MapDelete("job", CancelAsync)
            .WithName("cancelJob")
            .Produces(StatusCodes.Status204NoContent)
            .WithSummary(
                "Cancels the file's job, with the other files in it, even if the terminal has it; its sheets are not counted."
            );
        file.MapPut("refunds/{printId}", RefundAsync)
            .WithName("refundPrint")
            .Produces(StatusCodes.Status204NoContent)
            .WithSummary("Adds the sheets of a print to its owner's quota of this month, once.");
        file.MapDelete("", RemoveAsync)
            .WithName("removeFile")
            .WithSummary("Forgets the file and frees its pin.")
            .Produces(StatusCodes.Status204NoContent);
    }

    private static Task<ListPage<DeskFile>> SearchAsync(
        [AsParameters] ListQuery query,
        string? stage,
        Caller caller,
        HelpDeskService desk,
        CancellationToken cancellationToken
    ) => desk.SearchFilesAsync(caller, query, stage, cancellationToken);

    private static async Task<FilePin> ShowPinAsync(Guid fileId, Caller caller, HelpDeskService desk, HttpContext http)
    {
        return new(await desk.ShowPinAsync(caller, fileId, http.RequestAborted));
    }

    private static async Task<IResult> CancelAsync(
        Guid fileId,
        Caller caller,
        HelpDeskService desk,
        CancellationToken cancellationToken
    )
    {
        await desk.CancelJobAsync(caller, fileId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RefundAsync(
        Guid fileId,
        Guid printId,
        Caller caller,
        HelpDeskService desk,
        CancellationToken cancellationToken
    )
    {
        await desk.RefundPrintAsync(caller, fileId, printId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RemoveAsync(
        Guid fileId,
        Caller caller,
        HelpDeskService desk,
        CancellationToken cancellationToken
    )
    {
        await desk.RemoveFileAsync(caller, fileId, cancellationToken);
        return Results.NoContent();
    }
}

/// <summary>A file that is uploaded and has not expired.</summary>
/// <param name="Owner">The surname and the end of the number; null for a file that is nobody's.</param>
/// <param name="At">When its newest print was asked for, else when it was uploaded.</param>
/// <param name="Stage">waiting, printed or failed.</param>
/// <param name="State">Of its newest print; null before the first.</param>
/// <param name="Reason">Why that stands or failed, when the terminal says so.</param>
/// <param name="Terminal">The name of that print's terminal, or null.</param>
/// <param name="Charges">The prints that were counted for its owner, the oldest first.</param>
public sealed record DeskFile(
    Guid Id,
    string Name,
    string? Owner,
    int Sheets,
    DateTimeOffset At,
    DateTimeOffset ExpiresAt,
    string Stage,
    PrintState? State,
    string? Reason,
    string? Terminal,
    ImmutableArray<PrintCharge> Charges
);

/// <summary>A print that was counted for a member.</summary>
public sealed record PrintCharge(Guid Id, DateTimeOffset At, int Sheets, bool IsRefunded);

/// <summary>How many files are at each stage.</summary>
public sealed record FileCounts(long Waiting, long Printed, long Failed);

/// <summary>The pin of a file.</summary>
public sealed record FilePin(string Pin);
