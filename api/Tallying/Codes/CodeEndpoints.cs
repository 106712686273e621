namespace Actors.Api.Tallying;

/// <summary>Endpoints that email a campaign's tickets.</summary>
internal static class CodeEndpoints
{
    public static void MapCodes(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Write)
            .WithTags("Certificates")
            .ProducesProblem(StatusCodes.Status400BadRequest)
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaign
            .MapGet("mailing", (Caller caller, CodeService codes, string slug, CancellationToken cancellationToken) =>
                codes.GetMailingAsync(caller, slug, cancellationToken)
            )
            .WithName("getMailing")
            .WithSummary("Returns the progress of emailing tickets to the attendees.");
        campaign
            .MapPost("mailing", (Caller caller, CodeService codes, string slug, SendCodes body) =>
                codes.SendCodesAsync(caller, slug, body)
            )
            .WithName("sendCodes")
            .WithSummary("Emails each attendee's ticket to the address in their `email` metadata.")
            .WithDescription(
                "Tickets that were already sent to the same address are skipped, so the request is safe to retry."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPut(
                "mailing/message",
                (Caller caller, TicketMessageService messages, string slug, TicketMessage body) =>
                    messages.SaveTicketMessageAsync(caller, slug, body)
            )
            .WithName("saveTicketMessage")
            .WithSummary("Saves the subject, text and language of the ticket email without sending it.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost(
                "mailing/preview",
                (Caller caller, TicketMessageService messages, string slug, TicketMessage body) =>
                    messages.PreviewAsync(caller, slug, body)
            )
            .WithName("previewTicketMail")
            .WithSummary("Renders the ticket email with a sample ticket. Nothing is saved or sent.");
        campaign
            .MapPost("mailing/test", (Caller caller, TicketMessageService messages, string slug, SendTestTicket body) =>
                messages.SendTestTicketAsync(caller, slug, body)
            )
            .WithName("sendTestTicket")
            .WithSummary("Emails a sample ticket, which no reader accepts, to one address.")
            .WithDescription("A token or user can send ten tests in ten minutes.")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);
        campaign
            .MapDelete("mailing", (Caller caller, CodeService codes, string slug) =>
                codes.StopMailingAsync(caller, slug)
            )
            .WithName("stopMailing")
            .WithSummary("Cancels the ticket emails that have not been sent yet.")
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
                    string? state,
                    CancellationToken cancellationToken
                ) => codes.ListMailsAsync(caller, slug, query, failed ?? false, ParseState(state), cancellationToken)
            )
            .WithName("listCodeMails")
            .WithSummary("Lists the most recent ticket email for each attendee, with its delivery state.")
            .WithDescription(
                "With `failed=true`, lists only the emails that have an error. `state` selects `queued`, `sent` or "
                    + "`failed` emails instead. Sort by `name` or `state`."
            );
        campaign
            .MapPost("mails/{uuid}", (Caller caller, CodeService codes, string slug, Guid uuid, ResendCode body) =>
                codes.ResendCodeAsync(caller, slug, uuid, body)
            )
            .WithName("resendCode")
            .WithSummary("Emails one attendee's ticket again, optionally to a corrected address.")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static MailState? ParseState(string? state) =>
        state switch
        {
            null => null,
            "queued" => MailState.Queued,
            "sent" => MailState.Sent,
            "failed" => MailState.Failed,
            _ => throw new ProblemException(Problem.Invalid, Translatable("'state' must be queued, sent or failed.")),
        };
}
