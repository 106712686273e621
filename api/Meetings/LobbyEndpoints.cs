using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Meetings;

/// <summary>The lobby page of a meeting and its data endpoint. The meeting's GUID is the only credential.</summary>
internal static class LobbyEndpoints
{
    public static readonly Problem UnknownMeeting = new("meeting_unknown", 404, "There is no such meeting.");

    private const string LinkHeader = "X-Meeting-Link";
    private const int MaxKeyLength = 64;
    private static readonly Problem s_unknownLink = new("link_unknown", 404, "This meeting link is not valid.");
    private static readonly Problem s_usedLink = new(
        "link_used",
        410,
        "This link has already been used. Ask the organizer for a new one."
    );
    private static readonly Problem s_revokedLink = new(
        "link_revoked",
        410,
        "This link has been revoked. Contact the organizer."
    );

    public static void MapLobby(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/meetings/{guid}", GetAsync)
            .WithName("getLobby")
            .WithSummary("Returns the data shown on a meeting's lobby page.")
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
            MeetingEndpoints.ParseGuid(guid) is not { } id
            || await grains.GetMeetingGrain(id).GetPresenceAsync() is not { } presence
            || await grains.GetMeetingGrain(id).GetAsync() is not { } meeting
        )
        {
            return UnknownMeeting.ToResult();
        }

        // The key is sent in a header because URLs end up in logs.
        if (http.Request.Headers[LinkHeader].ToString() is not { Length: > 0 } key)
        {
            return Results.Ok(
                LobbyBody.Create(meeting, presence, address.GetBaseUrl(http.Request), time.GetUtcNow(), http.Zone())
            );
        }

        if (key.Length > MaxKeyLength || await grains.GetMeetingGrain(id).FindLinkAsync(key) is not { } link)
        {
            return await http.CountFailedAttemptAsync(GuessKind.Meetings) is { } wait
                ? http.TooManyAttempts(wait)
                : s_unknownLink.ToResult();
        }

        if (link.Revoked is not null)
        {
            return s_revokedLink.ToResult();
        }

        if (link.Content.IsSingle && link.FirstUsed is not null)
        {
            return s_usedLink.ToResult();
        }

        return Results.Ok(
            LobbyBody.Create(meeting, presence, address.GetBaseUrl(http.Request), time.GetUtcNow(), http.Zone(), link)
        );
    }
}

/// <summary>The data shown on a meeting's lobby page.</summary>
/// <param name="Id">The meeting's GUID.</param>
/// <param name="Start">The planned start, or null.</param>
/// <param name="Duration">The planned duration in minutes, or null.</param>
/// <param name="Place">The physical location, or null.</param>
/// <param name="Prepare">What participants should have ready, such as documents.</param>
/// <param name="Opens">When the join button appears, or null if it is always shown.</param>
/// <param name="Closes">When the link expires, or null if it does not.</param>
/// <param name="Over">Whether the meeting has taken place, has expired or is closed.</param>
/// <param name="Running">Whether the conference is running.</param>
/// <param name="AsksName">Whether the page must prompt for a display name.</param>
/// <param name="JoinUrl">The visitor's personal join URL, or else the shared join URL for users.</param>
/// <param name="Person">The display name on the visitor's personal link, or null without a personal link.</param>
/// <param name="OpensStrictly">Whether the opening time applies even if the conference is already running.</param>
/// <param name="Now">The current time according to the API process.</param>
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
    /// <summary>How long before the start the join button appears if no opening time is set.</summary>
    private static readonly TimeSpan s_defaultEarlyEntry = TimeSpan.FromMinutes(10);

    /// <summary>Creates the lobby data for one visitor.</summary>
    /// <param name="address">The public base URL of this service, without a trailing slash.</param>
    /// <param name="link">The visitor's personal link, or null.</param>
    internal static LobbyBody Create(
        MeetingInfo meeting,
        MeetingPresence presence,
        string address,
        DateTimeOffset now,
        TimeZoneInfo zone,
        LinkInfo? link = null
    )
    {
        var content = meeting.Content with { NotAfter = meeting.Closed ?? meeting.Content.NotAfter };
        var plan = MeetingPlan.Parse(content.Metadata, zone);
        var url = meeting.GetUrl(address);
        var closes = link?.Content.NotAfter;
        if (closes is null || content.NotAfter < closes)
        {
            closes = content.NotAfter;
        }

        return new LobbyBody(
            meeting.Id,
            content.Name,
            plan.Start,
            plan.Minutes,
            plan.Place,
            plan.Prepare,
            GetOpeningTime(content, plan.Start, link?.Content),
            closes,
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

    /// <summary>Returns when the join button appears, or null if it is always shown.</summary>
    private static DateTimeOffset? GetOpeningTime(MeetingContent meeting, DateTimeOffset? start, LinkContent? link)
    {
        // The meeting's opening time does not apply to agents.
        if (link is { Role: MeetingRole.Agent })
        {
            return link.NotBefore;
        }

        // A link's own opening time replaces the default early entry.
        if (link?.NotBefore is { } linkOpens)
        {
            return meeting.NotBefore > linkOpens ? meeting.NotBefore : linkOpens;
        }

        return meeting.NotBefore ?? start - s_defaultEarlyEntry;
    }

    /// <summary>Returns whether an idle meeting has expired, or has taken place and is past its planned end.</summary>
    private static bool IsOver(MeetingInfo meeting, MeetingPresence presence, MeetingPlan plan, DateTimeOffset now)
    {
        if (presence.Running)
        {
            return false;
        }

        if (now > meeting.Content.NotAfter)
        {
            return true;
        }

        return meeting.LastTimeRunning is not null
            && plan.Minutes is { } minutes
            && now > plan.Start?.AddMinutes(minutes);
    }
}

/// <summary>
/// The SignalR hub for lobby pages. It sends <c>State({running,participants,opens,closes,over})</c> on connection and
/// after every change (protocols/hubs.md).
/// </summary>
internal sealed class MeetingsHub(
    PushGroups groups,
    IGrainFactory grains,
    TimeProvider time,
    PublicOptions organisation
) : Hub
{
    public override async Task OnConnectedAsync()
    {
        var guid = Context.GetHttpContext()?.Request.Query["guid"].ToString() ?? "";
        var meeting = MeetingEndpoints.ParseGuid(guid) is { } id ? grains.GetMeetingGrain(id) : null;
        if (meeting is null || await meeting.GetAsync() is null)
        {
            throw HubProblems.CreateException(LobbyEndpoints.UnknownMeeting);
        }

        await groups.SubscribeAsync(
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            meeting,
            new LobbyPushes(meeting, time, organisation.Zone)
        );
    }

    public override Task OnDisconnectedAsync(Exception? exception) => groups.UnsubscribeAsync(Context.ConnectionId);
}

/// <summary>Converts presence pushes to hub messages. Each has the full state, so a missed one does no harm.</summary>
internal sealed class LobbyPushes(IMeetingGrain meeting, TimeProvider time, TimeZoneInfo zone) : IPushWriter
{
    public SerializedHubMessage? Missed => null;

    public async ValueTask<SerializedHubMessage?> WriteAsync(Push push)
    {
        if (push is not PresencePush { Presence: var presence } || await meeting.GetAsync() is not { } info)
        {
            return null;
        }

        var body = LobbyBody.Create(info, presence, address: "", time.GetUtcNow(), zone);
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
