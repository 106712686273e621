using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Mail;

/// <summary>Endpoints that email a campaign's tickets.</summary>
internal static class TicketMailEndpoints
{
    public static void MapTicketMails(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Write)
            .WithTags("Certificates");
        campaign
            .MapGet(
                "mailing",
                (Caller caller, TicketMailService ticketMails, string slug, CancellationToken cancellationToken) =>
                    ticketMails.GetMailingAsync(caller, slug, cancellationToken)
            )
            .WithName("getMailing")
            .WithSummary("Returns the progress of emailing tickets to the attendees.");
        campaign
            .MapPost("mailing", SendAsync)
            .WithName("sendCodes")
            .WithAuditAction(TallyAudit.SendCodes)
            .WithSummary("Emails each ticket to its `email` metadata or else to its buyer, in one email per address.")
            .WithDescription(
                "Tickets that were already sent to the same address are skipped, so the request is safe to retry."
            )
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet(
                "mailing/plan",
                (Caller caller, TicketMailService ticketMails, string slug, CancellationToken cancellationToken) =>
                    ticketMails.PlanMailingAsync(caller, slug, cancellationToken)
            )
            .WithName("planMailing")
            .WithSummary("Counts the tickets and the emails that would be sent now.");
        campaign
            .MapPost("mailing/outdated", SendOutdatedAsync)
            .WithName("sendOutdatedTickets")
            .WithAuditAction(TallyAudit.SendOutdated)
            .WithSummary("Emails the tickets whose time or place has changed since they were sent, with a notice.")
            .WithDescription("The request is safe to retry.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPut(
                "mailing/message",
                (Caller caller, TicketMailService ticketMails, string slug, TicketMessage body) =>
                    ticketMails.SaveTicketMessageAsync(caller, slug, body)
            )
            .WithName("saveTicketMessage")
            .WithAuditAction(TallyAudit.SaveTicketMessage)
            .WithSummary("Saves the subject, text and language of the ticket email without sending it.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost("mailing/preview", (Caller caller, SampleMailService samples, string slug, TicketMessage body) =>
                samples.PreviewTicketAsync(caller, slug, body)
            )
            .WithName("previewTicketMail")
            .WithAuditAction(TallyAudit.PreviewTicketMessage)
            .WithSummary("Renders the ticket email with a sample ticket. Nothing is saved or sent.");
        campaign
            .MapPost("mailing/test", (Caller caller, SampleMailService samples, string slug, SendTestTicket body) =>
                samples.SendTestTicketAsync(caller, slug, body)
            )
            .WithName("sendTestTicket")
            .WithAuditAction(TallyAudit.SendTestTicket)
            .WithSummary("Emails a sample ticket, which no reader accepts, to one address.")
            .WithDescription("A token or user can send ten tests in ten minutes.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPost("mailing/resend", ResendManyAsync)
            .AsLongRunning()
            .WithName("resendCodes")
            .WithAuditAction(TallyAudit.SendCodes)
            .WithSummary("Emails the tickets of some attendees, even if they were sent before.")
            .WithDescription("Tickets that are unknown, revoked, blocked, still queued or have no address are skipped.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapDelete("mailing", StopAsync)
            .WithName("stopMailing")
            .WithAuditAction(TallyAudit.StopMailing)
            .WithSummary("Cancels the ticket emails that have not been sent yet.")
            .WithDescription("Call `sendCodes` to queue them again.");
        campaign
            .MapGet(
                "mails",
                (
                    Caller caller,
                    TicketMailService ticketMails,
                    string slug,
                    [AsParameters] ListQuery query,
                    bool? failed,
                    string? state,
                    CancellationToken cancellationToken
                ) =>
                    ticketMails.ListMailsAsync(
                        caller,
                        slug,
                        query,
                        failed ?? false,
                        ParseState(state),
                        cancellationToken
                    )
            )
            .WithName("listCodeMails")
            .WithAuditAction(TallyAudit.ListMails)
            .WithSummary("Lists the most recent ticket email for each attendee, with its delivery state.")
            .WithDescription(
                "With `failed=true`, lists only the emails that have an error. `state` selects `queued`, `sent` or "
                    + "`failed` emails instead. Sort by `name` or `state`."
            );
        campaign
            .MapPost("mails/{certificateId}", ResendAsync)
            .WithName("resendCode")
            .WithAuditAction(TallyAudit.ResendCode)
            .WithSummary("Emails one attendee's ticket, even if it was sent before, optionally to a corrected address.")
            .WithDescription("It uses the saved message, or else the default one.")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static async Task<Accepted<MailCountResponse>> SendAsync(
        Caller caller,
        TicketMailService ticketMails,
        string slug,
        SendTickets body
    ) => ToAccepted(slug, await ticketMails.SendCodesAsync(caller, slug, body));

    private static async Task<Accepted<MailCountResponse>> ResendManyAsync(
        Caller caller,
        TicketMailService ticketMails,
        string slug,
        ResendTickets body
    ) => ToAccepted(slug, await ticketMails.ResendCodesAsync(caller, slug, body.CertificateIds));

    private static async Task<Accepted<MailCountResponse>> ResendAsync(
        Caller caller,
        TicketMailService ticketMails,
        string slug,
        string certificateId,
        ResendTicket body
    )
    {
        var id = RouteValues.ParseUuid(certificateId, TallyProblems.CertificateUnknown);
        return ToAccepted(slug, await ticketMails.ResendCodeAsync(caller, slug, id, body));
    }

    private static async Task<Accepted<MailCountResponse>> SendOutdatedAsync(
        Caller caller,
        TicketMailService ticketMails,
        string slug
    ) => ToAccepted(slug, await ticketMails.SendOutdatedAsync(caller, slug));

    private static async Task<NoContent> StopAsync(Caller caller, TicketMailService ticketMails, string slug)
    {
        await ticketMails.StopMailingAsync(caller, slug);
        return TypedResults.NoContent();
    }

    private static Accepted<MailCountResponse> ToAccepted(string slug, MailCountResponse queued) =>
        TypedResults.Accepted($"/api/campaigns/{slug}/mailing", queued);

    private static MailState? ParseState(string? state) =>
        state switch
        {
            null => null,
            "queued" => MailState.Queued,
            "sent" => MailState.Sent,
            "failed" => MailState.Failed,
            _ => throw ProblemException.ForField("state", Translatable("'state' must be queued, sent or failed.")),
        };
}
