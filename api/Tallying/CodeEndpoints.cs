namespace Actors.Api.Tallying;

/// <summary>Endpoints that print and email a campaign's QR codes.</summary>
internal static class CodeEndpoints
{
    public static void MapCodes(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireScope(Scopes.TallyWrite)
            .WithTags("Certificates")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaign
            .MapGet("codes.pdf", PrintAsync)
            .Produces(StatusCodes.Status200OK, contentType: "application/pdf")
            .WithName("printCodes")
            .WithSummary("Returns a PDF of badges or labels, each with a QR code, name and short code.")
            .WithDescription("A part has at most 2,000 labels. The Total-Parts header gives the number of parts.");
        campaign
            .MapGet("mailing", (Caller caller, CodeService codes, string slug, CancellationToken cancellationToken) =>
                codes.GetMailingAsync(caller, slug, cancellationToken)
            )
            .WithName("getMailing")
            .WithSummary("Returns the progress of emailing the codes.");
        campaign
            .MapPost("mailing", (Caller caller, CodeService codes, string slug, SendCodes body) =>
                codes.SendCodesAsync(caller, slug, body)
            )
            .WithName("sendCodes")
            .WithSummary("Emails each attendee's code to the address in the 'email' metadata.")
            .WithDescription("Codes already sent to the same address are skipped, so the request is safe to retry.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("mailing", (Caller caller, CodeService codes, string slug) =>
                codes.StopMailingAsync(caller, slug)
            )
            .WithName("stopMailing")
            .WithSummary("Cancels the emails that have not been sent yet. Call sendCodes to queue them again.");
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
            .WithSummary("Lists each attendee's latest email, or only failed emails. Sort by name or state.");
        campaign
            .MapPost("mails/{uuid}", (Caller caller, CodeService codes, string slug, Guid uuid, ResendCode body) =>
                codes.ResendCodeAsync(caller, slug, uuid, body)
            )
            .WithName("resendCode")
            .WithSummary("Resends one attendee's code, optionally to a corrected address.")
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
        if (!Times.TryParse(since, http.Zone(), out var time))
        {
            throw new ProblemException(Problem.Invalid, $"'since' is not a valid time. {TimeConverter.Hint}");
        }

        var request = new PrintCodes(format ?? LabelFormat.All[0].Name, certificate, time, skip, part);
        var (pdf, parts) = await codes.PrintCodesAsync(caller, slug, request, http.RequestAborted);
        http.Response.Headers["Total-Parts"] = $"{parts}";
        return Results.File(pdf, "application/pdf", parts > 1 ? $"{slug}-codes-{part}.pdf" : $"{slug}-codes.pdf");
    }
}

/// <summary>Selects the codes to print.</summary>
/// <param name="Certificate">If set, only this certificate is printed.</param>
/// <param name="Since">If set, only certificates created or changed since this time are printed.</param>
/// <param name="Skip">The number of labels to leave blank on a partly used first sheet.</param>
/// <param name="Part">The one-based number of the PDF, for campaigns that need more than one.</param>
internal sealed record PrintCodes(string Format, Guid? Certificate, DateTimeOffset? Since, int Skip, int Part);

/// <summary>
/// The email template. The placeholders <c>{name}</c> and <c>{nom}</c> are replaced with the attendee's name. The
/// short code and link are appended to the text, and the QR code is attached.
/// </summary>
/// <param name="RetryFailed">Whether to resend emails that failed.</param>
public sealed record SendCodes(
    [property: Required, StringLength(300), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)]
        string Subject,
    [property: Required, StringLength(5_000), RegularExpression(Patterns.Lines, ErrorMessage = Patterns.LineMessage)]
        string Text,
    bool RetryFailed = false
);

/// <summary>The request to resend a code.</summary>
/// <param name="Email">A new address to save for the attendee, or null to use the current one.</param>
public sealed record ResendCode(
    [property: StringLength(254), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)]
        string? Email = null
);

/// <summary>The number of emails that a request queued or cancelled.</summary>
public sealed record MailCountResponse(int Count);

/// <summary>The status of emailing a campaign's codes.</summary>
/// <param name="HasMailServer">Whether Mail:Host is set.</param>
/// <param name="IsPaused">Whether sending is paused because Mail:Enabled is false.</param>
/// <param name="Subject">The subject of the latest mailing, or null if there has been none.</param>
public sealed record CodeMailing(
    string CampaignName,
    bool HasMailServer,
    bool IsPaused,
    string? Subject,
    string? Text,
    CodeMailCounts Counts
);
