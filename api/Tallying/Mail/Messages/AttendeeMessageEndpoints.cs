using Microsoft.AspNetCore.Http.HttpResults;

namespace Actors.Api.Tallying.Mail;

/// <summary>Endpoints that write to a campaign's attendees.</summary>
internal static class AttendeeMessageEndpoints
{
    public static void MapAttendeeMessages(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .RequireCampaignScope(TallyScopes.Write)
            .WithTags("Certificates");
        campaign
            .MapGet("messages", ListAsync)
            .WithName("listAttendeeMessages")
            .WithSummary("Lists the messages to attendees, newest first, with their delivery figures.");
        campaign
            .MapGet("messages/audience", CountAsync)
            .WithName("countMessageAudience")
            .WithSummary("Counts the attendees and the addresses that a message would reach.");
        campaign
            .MapPost("messages/preview", (Caller caller, SampleMailService samples, string slug, TicketMessage body) =>
                samples.PreviewMessageAsync(caller, slug, body)
            )
            .WithName("previewAttendeeMessage")
            .WithAuditAction(TallyAudit.PreviewAttendeeMessage)
            .WithSummary("Renders a message for a made-up attendee. Nothing is saved or sent.");
        campaign
            .MapPost("messages/test", (Caller caller, SampleMailService samples, string slug, SendTestTicket body) =>
                samples.TestAttendeeMessageAsync(caller, slug, body)
            )
            .WithName("testAttendeeMessage")
            .WithAuditAction(TallyAudit.SendTestTicket)
            .WithSummary("Emails a message for a made-up attendee to one address.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapPut("messages/{id}", SendAsync)
            .WithName("sendAttendeeMessage")
            .WithAuditAction(TallyAudit.WriteToAttendees)
            .WithSummary("Emails a message to all or some attendees, once for each address.")
            .WithDescription("Choose a new UUID for each message. The request is then safe to retry.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        campaign
            .MapGet("messages/{id}", GetAsync)
            .WithName("getAttendeeMessage")
            .WithSummary("Returns a message with its delivery figures.");
        campaign
            .MapGet("messages/{id}/failures", ListFailuresAsync)
            .WithName("listAttendeeMessageFailures")
            .WithAuditAction(TallyAudit.ListMessageFailures)
            .WithSummary("Lists the addresses that a message did not reach, with the reasons.");
        campaign
            .MapPost("messages/{id}/stop", (Caller caller, AttendeeMessageService messages, string slug, string id) =>
                messages.StopAttendeeMessageAsync(caller, slug, ParseId(id))
            )
            .WithName("stopAttendeeMessage")
            .WithAuditAction(TallyAudit.StopAttendeeMessage)
            .WithSummary("Holds the emails of a message that have not been sent yet.");
        campaign
            .MapPost("messages/{id}/resume", (Caller caller, AttendeeMessageService messages, string slug, string id) =>
                messages.ResumeAttendeeMessageAsync(caller, slug, ParseId(id))
            )
            .WithName("resumeAttendeeMessage")
            .WithAuditAction(TallyAudit.ResumeAttendeeMessage)
            .WithSummary("Sends the remaining emails of a stopped message.")
            .ProducesProblem(StatusCodes.Status409Conflict);
    }

    private static Task<ListPage<AttendeeMessage>> ListAsync(
        Caller caller,
        AttendeeMessageService messages,
        string slug,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => messages.ListAsync(caller, slug, query.ToListQuery(), cancellationToken);

    private static Task<AudienceSize> CountAsync(
        Caller caller,
        AudienceService audiences,
        string slug,
        string? status,
        string? zone,
        string? day,
        string? type,
        string? search,
        Guid? sessionId,
        string? pass,
        CancellationToken cancellationToken
    ) =>
        audiences.CountAsync(
            caller,
            slug,
            new(status, zone, day, type, search, SessionId: sessionId, Pass: pass),
            cancellationToken
        );

    private static async Task<Accepted<AttendeeMessage>> SendAsync(
        Caller caller,
        AttendeeMessageService messages,
        string slug,
        string id,
        SendAttendeeMessage body
    )
    {
        var message = await messages.WriteToAttendeesAsync(caller, slug, ParseId(id), body);
        return TypedResults.Accepted($"/api/campaigns/{slug}/messages/{message.Id}", message);
    }

    private static Task<AttendeeMessage> GetAsync(
        Caller caller,
        AttendeeMessageService messages,
        string slug,
        string id,
        CancellationToken cancellationToken
    ) => messages.GetAsync(caller, slug, ParseId(id), cancellationToken);

    private static Task<ListPage<MessageFailure>> ListFailuresAsync(
        Caller caller,
        AttendeeMessageService messages,
        string slug,
        string id,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => messages.ListMessageFailuresAsync(caller, slug, ParseId(id), query.ToListQuery(), cancellationToken);

    private static Guid ParseId(string id) => RouteValues.ParseUuid(id, Problem.NotFound);
}
