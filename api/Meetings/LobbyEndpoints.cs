using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Meetings;

/// <summary>The page of a meeting, for whoever has its guid.</summary>
internal static class LobbyEndpoints
{
    public static readonly Problem UnknownMeeting = new("meeting_unknown", 404, "There is no such meeting.");

    private const string LinkHeader = "X-Meeting-Link";
    private const int MaxKey = 64;
    private static readonly Problem UnknownLink = new("link_unknown", 404, "This link leads to no meeting.");
    private static readonly Problem UsedLink = new(
        "link_used",
        410,
        "This link has been used; ask whoever sent it for a new one."
    );
    private static readonly Problem RevokedLink = new(
        "link_revoked",
        410,
        "This link was withdrawn; ask whoever sent it."
    );

    public static void MapLobby(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/meetings/{guid}", GetAsync)
            .WithName("getLobby")
            .WithSummary("A meeting as its visitors see it.")
            .Produces<LobbyBody>()
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status410Gone);
        app.MapPage("/meeting/{guid}", "meeting.html");
    }

    private static async Task<IResult> GetAsync(
        HttpContext http,
        IGrainFactory grains,
        PublicAddress address,
        TimeProvider time,
        string guid
    )
    {
        if (
            MeetingEndpoints.GuidOf(guid) is not { } id
            || await grains.GetMeetingGrain(id).GetPresenceAsync() is not { } presence
            || await grains.GetMeetingGrain(id).GetAsync() is not { } meeting
        )
        {
            return UnknownMeeting.ToResult();
        }

        // in a header: addresses are written into logs
        if (http.Request.Headers[LinkHeader].ToString() is not { Length: > 0 } key)
        {
            return Results.Ok(LobbyBody.Of(meeting, presence, address.Of(http.Request), time.GetUtcNow(), http.Zone()));
        }

        if (key.Length > MaxKey || await grains.GetMeetingGrain(id).FindLinkAsync(key) is not { } link)
        {
            return await http.CountFailedAttemptAsync(GuessKind.Meetings) is { } wait
                ? http.TooManyAttempts(wait)
                : UnknownLink.ToResult();
        }

        return link.Revoked is not null ? RevokedLink.ToResult()
            : link.Content.IsSingle && link.FirstUsed is not null ? UsedLink.ToResult()
            : Results.Ok(
                LobbyBody.Of(meeting, presence, address.Of(http.Request), time.GetUtcNow(), http.Zone(), link)
            );
    }
}

/// <summary>A meeting as its visitors see it.</summary>
/// <param name="Id">Its guid.</param>
/// <param name="Start">When it begins, or null.</param>
/// <param name="Duration">How many minutes it takes, or null.</param>
/// <param name="Place">Where else it is, or null.</param>
/// <param name="Prepare">What to have at hand.</param>
/// <param name="Opens">When the button appears, or null when it is there always.</param>
/// <param name="Closes">When the links end, or null.</param>
/// <param name="Over">Whether it has taken place, or its time is over.</param>
/// <param name="Running">Whether somebody is in it.</param>
/// <param name="AsksName">Whether visitors say as whom they come in.</param>
/// <param name="JoinUrl">The users' link, or the visitor's own.</param>
/// <param name="Person">As whom the visitor comes in, when his link is his own; else null.</param>
/// <param name="OpensStrictly">Whether the visitor has to wait for <paramref name="Opens"/> though somebody is in it already.</param>
/// <param name="Now">The server's clock.</param>
public sealed record LobbyBody(
    Guid Id,
    string Name,
    DateTimeOffset? Start,
    double? Duration,
    string? Place,
    IReadOnlyList<string> Prepare,
    DateTimeOffset? Opens,
    DateTimeOffset? Closes,
    bool Over,
    bool Running,
    int Participants,
    bool AsksName,
    string JoinUrl,
    string? Person,
    bool OpensStrictly,
    DateTimeOffset Now
)
{
    /// <summary>How long before the beginning people may come in when nobody said.</summary>
    private static readonly TimeSpan Early = TimeSpan.FromMinutes(10);

    /// <param name="address">The beginning of our addresses, without a slash at the end.</param>
    /// <param name="link">The visitor's own link, or null.</param>
    internal static LobbyBody Of(
        MeetingInfo meeting,
        MeetingPresence presence,
        string address,
        DateTimeOffset now,
        TimeZoneInfo zone,
        LinkInfo? link = null
    )
    {
        var content = meeting.Content with { NotAfter = meeting.Closed ?? meeting.Content.NotAfter };
        var plan = MeetingPlan.Of(content.Metadata, zone);
        var url = meeting.UrlAt(address);
        return new LobbyBody(
            meeting.Id,
            content.Name,
            plan.Start,
            plan.Minutes,
            plan.Place,
            plan.Prepare,
            OpensOf(content, plan.Start, link?.Content),
            link?.Content.NotAfter is { } end && !(content.NotAfter < end) ? end : content.NotAfter,
            meeting.Closed is not null || IsOver(meeting, presence, plan, now),
            presence.Running,
            presence.Participants,
            link is null && content.UserFullName is null,
            link is null ? $"{url}join/user/{meeting.UserKey}/" : $"{url}join/link/{link.Key}/",
            link?.Content.Name,
            link?.Content.NotBefore is not null,
            now
        );
    }

    /// <summary>Agents are not bound by the meeting's opening; and a link's own time says more than that people come a little early.</summary>
    private static DateTimeOffset? OpensOf(MeetingContent meeting, DateTimeOffset? start, LinkContent? link) =>
        link is { Role: MeetingRole.Agent } ? link.NotBefore
        : link?.NotBefore is { } own
            ? meeting.NotBefore > own ? meeting.NotBefore
                : own
        : meeting.NotBefore ?? start - Early;

    /// <summary>The time of its links is over, or somebody was in it and its planned end has passed.</summary>
    private static bool IsOver(MeetingInfo meeting, MeetingPresence presence, MeetingPlan plan, DateTimeOffset now) =>
        !presence.Running
        && (
            now > meeting.Content.NotAfter
            || (
                meeting.LastTimeRunning is not null
                && plan.Minutes is { } minutes
                && now > plan.Start?.AddMinutes(minutes)
            )
        );
}

/// <summary>Pages of people who wait: <c>State({running,participants,opens,closes,over})</c> at once and whenever it changes (protocols/hubs.md).</summary>
internal sealed class MeetingsHub(
    PushGroups groups,
    IGrainFactory grains,
    TimeProvider time,
    PublicOptions organisation
) : Hub
{
    public override async Task OnConnectedAsync()
    {
        var meeting = MeetingEndpoints.GuidOf(Context.GetHttpContext()?.Request.Query["guid"].ToString() ?? "")
            is { } guid
            ? grains.GetMeetingGrain(guid)
            : null;
        if (meeting is null || await meeting.GetAsync() is null)
        {
            throw HubProblems.Refuse(LobbyEndpoints.UnknownMeeting);
        }

        await groups.EnterAsync(
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            meeting,
            new LobbyPushes(meeting, time, organisation.Zone)
        );
    }

    public override Task OnDisconnectedAsync(Exception? exception) => groups.LeaveAsync(Context.ConnectionId);
}

/// <summary>Always how things stand, so that nothing can be missed.</summary>
internal sealed class LobbyPushes(IMeetingGrain meeting, TimeProvider time, TimeZoneInfo zone) : IPushWriter
{
    public SerializedHubMessage? Missed => null;

    public async ValueTask<SerializedHubMessage?> WriteAsync(Push push)
    {
        if (push is not PresencePush { Presence: var presence } || await meeting.GetAsync() is not { } info)
        {
            return null;
        }

        var body = LobbyBody.Of(info, presence, address: "", time.GetUtcNow(), zone);
        return HubRecords.Call(
            "State",
            new
            {
                body.Running,
                body.Participants,
                body.Opens,
                body.Closes,
                body.Over,
            }
        );
    }
}
