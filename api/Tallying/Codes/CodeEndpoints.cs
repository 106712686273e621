namespace Actors.Api.Tallying;

/// <summary>Endpoints that print and email a campaign's QR codes.</summary>
internal static class CodeEndpoints
{
    public static void MapCodes(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(Scopes.TallyWrite)
            .WithTags("Certificates")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaign
            .MapGet("codes.pdf", PrintAsync)
            .Produces(StatusCodes.Status200OK, contentType: "application/pdf")
            .WithName("printCodes")
            .WithSummary("Returns a PDF of badges or labels, each with a QR code, name and short code.")
            .WithDescription(
                "A PDF has at most 2,000 labels, so a large campaign is split into parts. Select one with "
                    + "`part`. The `Total-Parts` response header gives the number of parts."
            );
        campaign
            .MapGet("mailing", (Caller caller, CodeService codes, string slug, CancellationToken cancellationToken) =>
                codes.GetMailingAsync(caller, slug, cancellationToken)
            )
            .WithName("getMailing")
            .WithSummary("Returns the progress of emailing QR codes to the attendees.");
        campaign
            .MapPost("mailing", (Caller caller, CodeService codes, string slug, SendCodes body) =>
                codes.SendCodesAsync(caller, slug, body)
            )
            .WithName("sendCodes")
            .WithSummary("Emails each attendee's QR code to the address in their `email` metadata.")
            .WithDescription(
                "QR codes that were already sent to the same address are skipped, so the request is safe to retry."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("mailing", (Caller caller, CodeService codes, string slug) =>
                codes.StopMailingAsync(caller, slug)
            )
            .WithName("stopMailing")
            .WithSummary("Cancels the QR code emails that have not been sent yet.")
            .WithDescription("Call `sendCodes` to queue them again.");
        campaign
            .MapGet(
                "mails",
                (
                    Caller caller,
                    CodeService codes,
                    string slug,
                    [AsParameters] ListQuery query,
                    bool? failed,
                    CancellationToken cancellationToken
                ) => codes.ListMailsAsync(caller, slug, query, failed ?? false, cancellationToken)
            )
            .WithName("listCodeMails")
            .WithSummary("Lists the most recent QR code email for each attendee, with its delivery state.")
            .WithDescription("With `failed=true`, lists only the emails that failed. Sort by `name` or `state`.");
        campaign
            .MapPost("mails/{uuid}", (Caller caller, CodeService codes, string slug, Guid uuid, ResendCode body) =>
                codes.ResendCodeAsync(caller, slug, uuid, body)
            )
            .WithName("resendCode")
            .WithSummary("Emails one attendee's QR code again, optionally to a corrected address.")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<IResult> PrintAsync(
        HttpContext http,
        Caller caller,
        CodeService codes,
        string slug,
        string? format,
        Guid? certificate,
        string? since,
        int skip = 0,
        int part = 1
    )
    {
        if (!Times.TryParse(since, http.GetTimeZone(), out var time))
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("'since' must be an ISO 8601 time, such as 2027-07-01T10:00:00+02:00.")
            );
        }

        var request = new PrintCodesRequest(format ?? LabelFormat.All[0].Name, certificate, time, skip, part);
        var (pdf, parts) = await codes.PrintCodesAsync(caller, slug, request, http.RequestAborted);
        http.Response.Headers["Total-Parts"] = $"{parts}";
        return Results.File(pdf, "application/pdf", parts > 1 ? $"{slug}-codes-{part}.pdf" : $"{slug}-codes.pdf");
    }
}
