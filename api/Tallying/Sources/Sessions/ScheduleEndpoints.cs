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
            .MapPost("sessions", AddAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .WithMetadata(new RequestSizeLimitAttribute(RequestBodies.MaxEntityBytes))
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithExample(Example)
            .WithName("addEventSessions")
            .WithSummary("Creates a session or a series of sessions.")
            .WithDescription("A session that has the same times is returned unchanged, so a retry is safe.");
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

    private static async Task<Created<ListPage<EventSessionView>>> AddAsync(
        Caller caller,
        ScheduleService schedule,
        string slug,
        AddSessionsRequest body
    ) => TypedResults.Created($"/api/campaigns/{slug}/sessions", await schedule.AddSessionsAsync(caller, slug, body));
}
