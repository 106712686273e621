namespace Actors.Api.Tallying;

/// <summary>A campaign's codes on paper and by mail.</summary>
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
            .WithSummary(
                "Badges or labels with QR code, name and short code: 2,000 at most in a part; the header Total-Parts counts the parts."
            );
        campaign
            .MapGet("mailing", (Caller caller, CodeService codes, string slug, CancellationToken stop) =>
                codes.GetMailingAsync(caller, slug, stop)
            )
            .WithName("getMailing")
            .WithSummary("How far the mailing of codes has come.");
        campaign
            .MapPost("mailing", (Caller caller, CodeService codes, string slug, SendCodes body) =>
                codes.SendCodesAsync(caller, slug, body)
            )
            .WithName("sendCodes")
            .WithSummary("Mails their codes to all whose address, the metadata 'email', has had none; can be repeated.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("mailing", (Caller caller, CodeService codes, string slug) =>
                codes.StopMailingAsync(caller, slug)
            )
            .WithName("stopMailing")
            .WithSummary("Takes back the mails that have not left; sendCodes orders them again.");
        campaign
            .MapGet(
                "mails",
                (
                    Caller caller,
                    CodeService codes,
                    string slug,
                    [AsParameters] ListQuery query,
                    bool? failed,
                    CancellationToken stop
                ) => codes.ListMailsAsync(caller, slug, query, failed ?? false, stop)
            )
            .WithName("listCodeMails")
            .WithSummary("Each person's latest mail, or the failed ones; sorts by name or state.");
        campaign
            .MapPost("mails/{uuid}", (Caller caller, CodeService codes, string slug, Guid uuid, ResendCode body) =>
                codes.ResendCodeAsync(caller, slug, uuid, body)
            )
            .WithName("resendCode")
            .WithSummary("Mails one certificate's code again, to a corrected address if one is given.")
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
        var (pdf, parts) = Times.TryParse(since, http.Zone(), out var time)
            ? await codes.PrintCodesAsync(
                caller,
                slug,
                new(format ?? LabelFormat.All[0].Name, certificate, time, skip, part),
                http.RequestAborted
            )
            : throw new ProblemException(Problem.Invalid, $"'since' is wrong. {TimeConverter.Hint}");
        http.Response.Headers["Total-Parts"] = $"{parts}";
        return Results.File(pdf, "application/pdf", parts > 1 ? $"{slug}-codes-{part}.pdf" : $"{slug}-codes.pdf");
    }
}

/// <summary>Which codes to print.</summary>
/// <param name="Certificate">Only this one.</param>
/// <param name="Since">Only those made or changed since then.</param>
/// <param name="Skip">How many labels of the first sheet are used already.</param>
internal sealed record PrintCodes(string Format, Guid? Certificate, DateTimeOffset? Since, int Skip, int Part);

/// <summary>The words of the mails, in which <c>{name}</c> or <c>{nom}</c> is the person's name. The code follows them and is attached.</summary>
/// <param name="RetryFailed">Whether mails that failed are sent again.</param>
public sealed record SendCodes(
    [property: Required, StringLength(300), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string Subject,
    [property: Required, StringLength(5_000), RegularExpression(Patterns.Lines, ErrorMessage = Patterns.LineWords)]
        string Text,
    bool RetryFailed = false
);

/// <summary>Where to send a code again.</summary>
/// <param name="Email">The person's address from now on; null for the known one.</param>
public sealed record ResendCode(
    [property: StringLength(254), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string? Email = null
);

/// <summary>How many mails a request has added or taken back.</summary>
public sealed record MailsOrdered(int Count);

/// <summary>The mailing of a campaign's codes.</summary>
/// <param name="HasMailServer">Whether Mail:Host is set.</param>
/// <param name="IsPaused">Whether mails wait because Mail:Enabled is false.</param>
/// <param name="Subject">Of the latest mails; null before the first.</param>
public sealed record CodeMailing(
    string CampaignName,
    bool HasMailServer,
    bool IsPaused,
    string? Subject,
    string? Text,
    CodeMailCounts Counts
);
