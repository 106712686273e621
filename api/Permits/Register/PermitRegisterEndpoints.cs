using System.Net.Mime;
using Actors.Spreadsheets;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Http.Metadata;

namespace Actors.Api.Permits;

/// <summary>The endpoints that list, enter and withdraw permits.</summary>
internal static class PermitRegisterEndpoints
{
    private const string Example = """
        {"firstName":"Ada","lastName":"Lovelace","birthDate":"1990-12-10","starts":"2027-01-15","ends":"2027-07-14"}
        """;

    public static void MapPermitRegister(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits", SearchAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listPermits")
            .WithAuditAction(PermitAudit.ViewPermits)
            .WithSummary(
                "Searches permits by name, number, reference, purpose, SIRET or detail. `status` is `valid`,"
                    + " `upcoming`, `expired`, `withdrawn` or `expiring` (to renew within 30 days)."
                    + " `kind` is a kind's ID, or `none`. Sort by `number`, `lastName` or `ends`."
            );
        app.MapGet("/api/permits.xlsx", ExportAsync)
            .RequireScope(PermitScopes.Read)
            .ProducesFile(Workbook.ContentType)
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .WithName("exportPermits")
            .WithAuditAction(PermitAudit.ExportPermits)
            .WithSummary(
                "Downloads all permits, or those of one `kind`, with their check codes and links. The file can be imported again."
            );
        app.MapPost("/api/permits", EnterAsync)
            .RequireScope(PermitScopes.Write)
            .WithExample(Example)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("enterPermit")
            .WithAuditAction(PermitAudit.EnterPermit)
            .WithSummary(
                "Creates a permit that has no dossier source, or adds a term to the one with this reference"
                    + " and holder. Repeating the request returns the same permit."
            );
        app.MapGet("/api/permits/{id}", GetAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getPermit")
            .WithAuditAction(PermitAudit.ViewPermits)
            .WithSummary("Returns a permit.");
        app.MapPut("/api/permits/{id}", CorrectAsync)
            .RequireScope(PermitScopes.Write)
            .WithExample(Example)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("correctPermit")
            .WithAuditAction(PermitAudit.CorrectPermit)
            .WithSummary(
                "Replaces the values of an entered or imported permit. Its number cannot change. The dates"
                    + " correct the term that they lengthen or shorten, or else the current one. Another"
                    + " person's name makes a new holder and ends the former one's link, unless `isNewHolder` is false."
            );
        app.MapDelete("/api/permits/{id}", DeleteAsync)
            .RequireScope(PermitScopes.Write)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("deletePermit")
            .WithAuditAction(PermitAudit.DeleteDossier)
            .WithSummary("Deletes an entered or imported permit.");
        app.MapPost("/api/permits/{id}/withdraw", WithdrawAsync)
            .RequireScope(PermitScopes.Write)
            // Many clients label an empty POST as a form, which routing would reject if the route named JSON.
            .WithMetadata(new AcceptsMetadata([], typeof(WithdrawPermitRequest), isOptional: true))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("withdrawPermit")
            .WithAuditAction(PermitAudit.WithdrawPermit)
            .WithSummary("Makes a permit of any origin fail the public check, and revokes its certificate.");
        app.MapPost("/api/permits/{id}/reinstate", ReinstateAsync)
            .RequireScope(PermitScopes.Write)
            .WithMetadata(new AcceptsMetadata([], typeof(ReinstatePermitRequest), isOptional: true))
            .WithName("reinstatePermit")
            .WithAuditAction(PermitAudit.ReinstatePermit)
            .WithSummary("Undoes a withdrawal. A revoked certificate must be issued again.");
        app.MapGet("/api/permits/{id}/handout.pdf", DownloadAsync)
            .RequireScope(PermitScopes.Read)
            .ProducesFile(MediaTypeNames.Application.Pdf)
            .WithName("downloadPermitHandout")
            .WithAuditAction(PermitAudit.ViewPermits)
            .WithSummary("Returns a sheet in the holder's language, with a QR code that opens the public check.");
        app.MapPost("/api/permits/{id}/email", EmailAsync)
            .RequireScope(PermitScopes.Write)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("emailPermitHandout")
            .WithAuditAction(PermitAudit.EmailPermitSheet)
            .WithSummary("Queues an email to the holder with the sheet, at most once per minute.");
        app.MapGet("/api/permits/{id}/history", ListHistoryAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("listPermitHistory")
            .WithAuditAction(PermitAudit.ViewPermits)
            .WithSummary("Lists the changes of a permit, newest first: when, what, who and why.");
    }

    private static Task<ListPage<PermitResponse>> SearchAsync(
        Caller caller,
        PermitRegisterService permits,
        string? status,
        string? kind,
        [AsParameters] ListQuery query,
        CancellationToken cancellationToken
    )
    {
        PermitFilter? wanted = status switch
        {
            null or "" => null,
            "valid" => PermitFilter.Valid,
            "expiring" => PermitFilter.Expiring,
            "upcoming" => PermitFilter.Upcoming,
            "expired" => PermitFilter.Expired,
            "withdrawn" => PermitFilter.Withdrawn,
            _ => throw ProblemException.ForField(
                "status",
                Translatable("'status' must be valid, expiring, upcoming, expired or withdrawn.")
            ),
        };
        return permits.SearchPermitsAsync(caller, wanted, kind, query, cancellationToken);
    }

    private static async Task<PushStreamHttpResult> ExportAsync(
        HttpContext http,
        Caller caller,
        PermitRegisterService permits,
        PermitOfficeService office,
        PermitKindService kinds,
        string? kind,
        string? language,
        CancellationToken cancellationToken
    )
    {
        var book = new PermitWorkbook(
            await permits.ExportPermitsAsync(caller, kind, cancellationToken),
            await office.ListDetailsAsync(caller, cancellationToken),
            usesKinds: !(await kinds.ListKindsAsync(caller, cancellationToken)).IsEmpty,
            await office.UsesDossiersAsync(caller, cancellationToken),
            http.GetDocumentLanguage(language, PermitLanguage.TranslationArea)
        );
        return TypedResults.Stream(
            output => book.WriteAsync(output, cancellationToken),
            Workbook.ContentType,
            "permits.xlsx"
        );
    }

    private static async Task<Results<Created<PermitResponse>, Ok<PermitResponse>>> EnterAsync(
        Caller caller,
        PermitRegisterService permits,
        PermitRequest body,
        CancellationToken cancellationToken
    )
    {
        var (permit, isNew) = await permits.EnterPermitAsync(caller, body, cancellationToken);
        return isNew ? TypedResults.Created($"/api/permits/{permit.Id}", permit) : TypedResults.Ok(permit);
    }

    private static Task<PermitResponse> GetAsync(
        Caller caller,
        PermitRegisterService permits,
        string id,
        CancellationToken cancellationToken
    ) => permits.GetPermitAsync(caller, id, cancellationToken);

    private static Task<PermitResponse> CorrectAsync(
        Caller caller,
        PermitRegisterService permits,
        string id,
        PermitRequest body,
        CancellationToken cancellationToken
    ) => permits.CorrectPermitAsync(caller, id, body, cancellationToken);

    private static async Task<NoContent> DeleteAsync(
        Caller caller,
        PermitRegisterService permits,
        string id,
        CancellationToken cancellationToken
    )
    {
        await permits.DeletePermitAsync(caller, id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> WithdrawAsync(
        Caller caller,
        PermitWithdrawalService withdrawals,
        string id,
        WithdrawPermitRequest? body,
        CancellationToken cancellationToken
    )
    {
        await withdrawals.WithdrawPermitAsync(caller, id, body ?? new(), cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> ReinstateAsync(
        Caller caller,
        PermitWithdrawalService withdrawals,
        string id,
        ReinstatePermitRequest? body,
        CancellationToken cancellationToken
    )
    {
        await withdrawals.ReinstatePermitAsync(caller, id, body ?? new(), cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> EmailAsync(
        Caller caller,
        HolderMailService mails,
        string id,
        CancellationToken cancellationToken
    )
    {
        await mails.EmailSheetAsync(caller, id, cancellationToken);
        return TypedResults.NoContent();
    }

    private static Task<ListPage<HistoryLine>> ListHistoryAsync(
        Caller caller,
        PermitRegisterService permits,
        string id,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => permits.ListHistoryAsync(caller, id, query, cancellationToken);

    private static async Task<FileContentHttpResult> DownloadAsync(
        HttpContext http,
        Caller caller,
        PermitRegisterService permits,
        PermitHandoutPdf handout,
        OrganisationProvider organisations,
        PublicDetails details,
        string id,
        string? language
    )
    {
        var permit = await permits.GetPermitAsync(caller, id, http.RequestAborted);
        var shown = await details.ListAsync(permit.Id, http.RequestAborted);
        var file = handout.Write(permit, shown, organisations.Current.ChooseLanguage(language, permit.Locale));
        return TypedResults.File(file, MediaTypeNames.Application.Pdf, $"{permit.Number}.pdf");
    }
}
