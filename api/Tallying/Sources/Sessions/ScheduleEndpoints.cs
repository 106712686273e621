using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Mvc;

namespace Actors.Api.Tallying.Sources;

/// <summary>Endpoints for the sessions of a campaign.</summary>
internal static class ScheduleEndpoints
{
    private const string Example = """
        {"start":"2036-01-02T14:30","end":"2036-01-02T16:00","places":12,"repeat":"FREQ=WEEKLY;COUNT=8"}
        """;

    public static void MapEventSessions(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}").WithTags("Campaigns");
        campaign
            .MapGet("sessions", ListAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("listEventSessions")
            .WithSummary("Lists the sessions in order of time.")
            .WithDescription("`from` and `to` are dates or times, and select the sessions that overlap that period.");
        campaign
            .MapGet(
                "sessions/{id}/audience",
                (Caller caller, ScheduleService schedule, string slug, Guid id, CancellationToken cancellationToken) =>
                    schedule.CountAudienceAsync(caller, slug, [id], cancellationToken)
            )
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("getEventSessionAudience")
            .WithSummary("Counts the people whom moving or calling off a session would affect.");
        campaign
            .MapGet(
                "audience",
                (Caller caller, ScheduleService schedule, string slug, CancellationToken cancellationToken) =>
                    schedule.CountAudienceAsync(caller, slug, [null], cancellationToken)
            )
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("getCampaignAudience")
            .WithSummary("Counts the people whom calling off the campaign would affect.");
        campaign
            .MapGet("series", ListSeriesAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithName("listEventSeries")
            .WithSummary("Lists the series of sessions in the order of their last days.");
        MapChanges(campaign);
    }

    private static void MapChanges(RouteGroupBuilder campaign)
    {
        const string Final =
            "It closes sign-up, revokes the tickets, and emails everyone who is expected or waiting. "
            + "It cannot be undone. For many tickets, the work continues after the response. A retry is safe.";

        var changes = campaign
            .MapGroup("")
            .RequireCampaignScope(TallyScopes.Admin)
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes))
            .ProducesProblem(StatusCodes.Status409Conflict);
        changes
            .MapPost("sessions", AddAsync)
            .WithExample(Example)
            .WithName("addEventSessions")
            .WithAuditAction(TallyAudit.AddSessions)
            .WithSummary("Creates a session or a series of sessions.")
            .WithDescription("A session that has the same times is returned unchanged, so a retry is safe.");
        changes
            .MapPost(
                "series/{id}/extend",
                async (Caller caller, ScheduleService schedule, string slug, Guid id, ExtendSeriesRequest body) =>
                    (await schedule.ExtendSeriesAsync(caller, slug, id, body)).Requested
            )
            .WithExample("""{"lastDay":"2036-06-30"}""")
            .WithName("extendEventSeries")
            .WithAuditAction(TallyAudit.ExtendSeries)
            .WithSummary("Adds the future sessions that a series would have with a later end.")
            .WithDescription("Sessions that were moved, deleted or called off stay so. A retry adds nothing.");
        changes
            .MapPatch(
                "sessions/{id}",
                (Caller caller, ScheduleService schedule, string slug, Guid id, ChangeSessionRequest body) =>
                    schedule.ChangeSessionAsync(caller, slug, id, body)
            )
            .WithName("changeEventSession")
            .WithAuditAction(TallyAudit.ChangeSession)
            .WithSummary("Moves a session, or changes its number of places.")
            .WithDescription("Its tickets follow a move. Everyone who is expected or waiting gets an email.");
        changes
            .MapDelete("sessions/{id}", DeleteAsync)
            .WithName("deleteEventSession")
            .WithAuditAction(TallyAudit.DeleteSessions)
            .WithSummary("Deletes a session that has neither tickets nor sign-ups.");
        changes
            .MapPost(
                "sessions/delete",
                (Caller caller, ScheduleService schedule, string slug, DeleteSessionsRequest body) =>
                    schedule.DeleteUnusedSessionsAsync(caller, slug, body)
            )
            .WithExample("""{"from":"2036-08-01","to":"2036-08-31"}""")
            .WithName("deleteUnusedEventSessions")
            .WithAuditAction(TallyAudit.DeleteSessions)
            .WithSummary("Deletes the sessions of a period that have neither tickets nor sign-ups.");
        changes
            .MapPost("sessions/{id}/call-off", CallOffSessionAsync)
            .WithName("callOffEventSession")
            .WithAuditAction(TallyAudit.CallOffSession)
            .WithSummary("Calls off a session.")
            .WithDescription(Final);
        changes
            .MapPost(
                "sessions/call-off",
                (Caller caller, ScheduleService schedule, string slug, CallOffSessionsRequest body) =>
                    schedule.CallOffSessionsAsync(caller, slug, body)
            )
            .WithExample("""{"sessionIds":["3f2b8c1e-5a47-4d09-9c6e-7b1d2a4e8f30"],"text":"The hall is closed."}""")
            .WithName("callOffEventSessions")
            .WithAuditAction(TallyAudit.CallOffSession)
            .WithSummary("Calls off several sessions, with one email for each address.")
            .WithDescription(Final);
        changes
            .MapPost("call-off", CallOffEventAsync)
            .WithName("callOffCampaign")
            .WithAuditAction(TallyAudit.CallOffEvent)
            .WithSummary("Calls off a campaign, except the sessions that have ended.")
            .WithDescription(Final);
    }

    private static async Task<NoContent> DeleteAsync(Caller caller, ScheduleService schedule, string slug, Guid id)
    {
        await schedule.DeleteSessionAsync(caller, slug, id);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> CallOffSessionAsync(
        Caller caller,
        ScheduleService schedule,
        string slug,
        Guid id,
        CallOffRequest body
    )
    {
        await schedule.CallOffSessionAsync(caller, slug, id, body);
        return TypedResults.NoContent();
    }

    private static async Task<NoContent> CallOffEventAsync(
        Caller caller,
        ScheduleService schedule,
        string slug,
        CallOffRequest body
    )
    {
        await schedule.CallOffEventAsync(caller, slug, body);
        return TypedResults.NoContent();
    }

    private static Task<ListPage<EventSessionView>> ListAsync(
        Caller caller,
        ScheduleService schedule,
        string slug,
        string? from,
        string? to,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) => schedule.ListAsync(caller, slug, from, to, query.ToListQuery(), cancellationToken);

    private static async Task<ListPage<SessionSeriesView>> ListSeriesAsync(
        Caller caller,
        ScheduleService schedule,
        string slug,
        [AsParameters] PageQuery query,
        CancellationToken cancellationToken
    ) =>
        (await schedule.ListSeriesAsync(caller, slug, cancellationToken))
            .Items.Page(query)
            .Select(SessionSeriesView.From);

    private static async Task<Created<ListPage<EventSessionView>>> AddAsync(
        Caller caller,
        ScheduleService schedule,
        string slug,
        AddSessionsRequest body
    )
    {
        var added = await schedule.AddSessionsAsync(caller, slug, body);
        return TypedResults.Created($"/api/campaigns/{slug}/sessions", added.Requested);
    }
}
