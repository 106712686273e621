namespace Actors.Api.Printing;

/// <summary>The help desk routes, with which staff manage the files of all members.</summary>
internal static class HelpDeskEndpoints
{
    public static void MapHelpDesk(this IEndpointRouteBuilder api)
    {
        var desk = api.MapGroup("/desk").RequireScope(PrintScopes.FileService);
        desk.MapGet("counts", (Caller caller, HelpDeskService service, HttpContext http) =>
                service.CountFilesAsync(caller, http.RequestAborted)
            )
            .WithName("countFiles")
            .WithSummary("Returns the number of waiting, printed and failed files.");
        desk.MapGet("files", SearchAsync)
            .WithName("searchFiles")
            .WithAuditAction(PrintAudit.SearchFiles)
            .WithSummary(
                "Searches files by surname or file name. PINs are not returned. "
                    + "Filters by `stage` (waiting, printed, failed or over-limit). "
                    + "Sorts by `at` (time), `owner` or `sheets`."
            );
        var print = desk.MapGroup("prints/{printId}");
        print
            .MapDelete("", CancelPrintAsync)
            .WithName("cancelPrintAtDesk")
            .WithAuditAction(PrintAudit.CancelJob)
            .Produces(StatusCodes.Status204NoContent)
            .WithSummary(
                "Cancels one print, even while it prints. Only the sheets that come out are charged. Idempotent."
            );
        print
            .MapPut(
                "refund",
                (Guid printId, Caller caller, RefundService refunds, CancellationToken cancellationToken) =>
                    RefundAsync(fileId: null, printId, caller, refunds, cancellationToken)
            )
            .WithName("refundPrintById")
            .WithAuditAction(PrintAudit.RefundPrint)
            .Produces(StatusCodes.Status204NoContent)
            .WithSummary(
                "Refunds one print, also after its file is gone, and cancels it if it is unfinished. Idempotent."
            );
        var file = desk.MapGroup("files/{fileId}");
        file.MapPost("pin", ShowPinAsync)
            .WithName("showPin")
            .WithAuditAction(PrintAudit.ShowPin)
            .WithSummary("Reveals the file's PIN. The request is recorded in the audit log.");
        file.MapDelete("job", CancelAsync)
            .WithName("cancelJob")
            .WithAuditAction(PrintAudit.CancelJob)
            .Produces(StatusCodes.Status204NoContent)
            .WithSummary(
                "Cancels the jobs that contain this file, even while they print. Only the sheets that come out are charged."
            );
        file.MapPut(
                "refunds/{printId}",
                (Guid fileId, Guid printId, Caller caller, RefundService refunds, HttpContext http) =>
                    RefundAsync(fileId, printId, caller, refunds, http.RequestAborted)
            )
            .WithName("refundPrint")
            .WithAuditAction(PrintAudit.RefundPrint)
            .Produces(StatusCodes.Status204NoContent)
            .WithSummary(
                "Refunds a print: returns its sheets to the owner's quota and the file's release. Idempotent."
            );
        file.MapGet("release", (Guid fileId, Caller caller, HelpDeskService service, HttpContext http) =>
                service.GetJobReleaseAsync(caller, fileId, http.RequestAborted)
            )
            .WithName("getJobRelease")
            .WithAuditAction(PrintAudit.SearchFiles)
            .WithSummary("Returns how many sheets of the file are beyond the limit, and how many staff have released.");
        file.MapPut("release", ReleaseAsync)
            .WithName("releaseJob")
            .WithAuditAction(PrintAudit.ReleaseJob)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Lets the file print once beyond the limit. Idempotent. Answers 409 if the excess changed.");
        file.MapDelete("release", WithdrawReleaseAsync)
            .WithName("withdrawJobRelease")
            .WithAuditAction(PrintAudit.WithdrawJobRelease)
            .Produces(StatusCodes.Status204NoContent)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithSummary("Takes back the unused released sheets. Answers 409 while a job with the file is unfinished.");
        file.MapDelete("", RemoveAsync)
            .WithName("removeFile")
            .WithAuditAction(PrintAudit.RemoveFile)
            .WithSummary("Deletes the file and frees its PIN.")
            .Produces(StatusCodes.Status204NoContent);
    }

    private static Task<ListPage<HelpDeskFile>> SearchAsync(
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

    private static async Task<IResult> CancelPrintAsync(
        Guid printId,
        Caller caller,
        RefundService refunds,
        CancellationToken cancellationToken
    )
    {
        await refunds.CancelPrintAsync(caller, printId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> RefundAsync(
        Guid? fileId,
        Guid printId,
        Caller caller,
        RefundService refunds,
        CancellationToken cancellationToken
    )
    {
        await refunds.RefundPrintAsync(caller, printId, fileId, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> ReleaseAsync(
        Guid fileId,
        ReleaseJobRequest body,
        Caller caller,
        HelpDeskService desk,
        CancellationToken cancellationToken
    )
    {
        await desk.ReleaseJobAsync(caller, fileId, body, cancellationToken);
        return Results.NoContent();
    }

    private static async Task<IResult> WithdrawReleaseAsync(
        Guid fileId,
        Caller caller,
        HelpDeskService desk,
        CancellationToken cancellationToken
    )
    {
        await desk.WithdrawJobReleaseAsync(caller, fileId, cancellationToken);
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

/// <summary>The PIN of a file.</summary>
public sealed record FilePin(string Pin);
