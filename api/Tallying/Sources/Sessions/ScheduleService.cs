namespace Actors.Api.Tallying.Sources;

/// <summary>Lists and changes an event's sessions, for the console and the HTTP API.</summary>
internal sealed class ScheduleService(
    IGrainFactory grains,
    EventSessionStore store,
    EntryRulesLookup rules,
    CampaignActions actions
)
{
    public Task<ListPage<EventSessionView>> AddSessionsAsync(Caller caller, string slug, AddSessionsRequest request) =>
        actions.RunAsync(caller, slug, Needs.Admin | Needs.Exists | Needs.Editable, async _ =>
        {
            var times = request.ToTimes(await rules.GetTimeZoneAsync(slug));
            var outcome = await grains.GetEventScheduleGrain(slug).AddAsync(times, request.Places);
            ScheduleProblems.ThrowIfRejected(outcome.Status);
            return await ToViewsAsync(new(outcome.Sessions, outcome.Sessions.Length), CancellationToken.None);
        });

    /// <summary>Lists the sessions that overlap a period. Its limits are ISO 8601 dates or times, or null.</summary>
    public async Task<ListPage<EventSessionView>> ListAsync(
        Caller caller,
        string slug,
        string? from,
        string? to,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read | Needs.Exists);
        var timeZone = await rules.GetTimeZoneAsync(slug);
        var period = new OwnValidity(
            Times.TryParse(from, timeZone, out var start) ? start : throw ScheduleProblems.ForTime(nameof(from)),
            Times.TryParseEnd(to, timeZone, out var end) ? end : throw ScheduleProblems.ForTime(nameof(to))
        );
        var page = await store.PageAsync(slug, period.ToWindow(), query, cancellationToken);
        return await ToViewsAsync(page, cancellationToken);
    }

    private async Task<ListPage<EventSessionView>> ToViewsAsync(
        ListPage<EventSession> page,
        CancellationToken cancellationToken
    )
    {
        var tickets = await store.CountTicketsAsync(page.Items, cancellationToken);
        return page.Select(session => EventSessionView.From(session, tickets.GetValueOrDefault(session.Id)));
    }
}
