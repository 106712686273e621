using System.Buffers.Text;

namespace Actors.Api.Meetings;

/// <summary>Links by which people come in, and the address by which BigBlueButton says that they have gone.</summary>
internal static class JoinEndpoints
{
    private const int MaxKey = 64;
    private const int MaxFullName = 250;

    /// <summary>Leading somebody in takes as long as a conference server does, and a silo may be lost or leave meanwhile; it can be asked again.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);

    public static void MapJoins(this IEndpointRouteBuilder meetings)
    {
        meetings
            .MapGet(
                "{guid}/join/user/{key}",
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key) =>
                    JoinAsync(http, grains, guid, MeetingRole.User, key)
            )
            .Leads()
            .WithName("joinAsUser")
            .WithSummary("Leads a user into the conference, which is made when need be.");
        meetings
            .MapGet(
                "{guid}/join/agent/{key}",
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key) =>
                    JoinAsync(http, grains, guid, MeetingRole.Agent, key)
            )
            .Leads()
            .WithName("joinAsAgent")
            .WithSummary("Leads an agent into the conference, which is made when need be.");
        meetings
            .MapGet(
                "{guid}/join/link/{key}",
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key) =>
                    JoinByLinkAsync(http, grains, guid, key, confirms: false)
            )
            .Leads()
            .Produces(StatusCodes.Status200OK, contentType: "text/html")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .ProducesProblem(StatusCodes.Status410Gone)
            .WithName("openMeetingLink")
            .WithSummary(
                "Leads the person of a link into the conference; for a link of one use a page with a button, which posts."
            );
        meetings
            .MapPost(
                "{guid}/join/link/{key}",
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key) =>
                    JoinByLinkAsync(http, grains, guid, key, confirms: true)
            )
            .Leads()
            .Produces(StatusCodes.Status200OK, contentType: "text/html")
            .ProducesProblem(StatusCodes.Status410Gone)
            .WithName("useMeetingLink")
            .WithSummary("Leads the person of a link into the conference, and uses up a link of one use.");
        meetings.MapGet("{guid}/ended/{token}", EndedAsync).ExcludeFromDescription();
    }

    private static RouteHandlerBuilder Leads(this RouteHandlerBuilder join) =>
        join.Produces(StatusCodes.Status302Found)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status429TooManyRequests);

    private static Task<IResult> JoinAsync(
        HttpContext http,
        IGrainFactory grains,
        string guid,
        MeetingRole role,
        string key
    ) =>
        LeadInAsync(http, grains, guid, key, confirms: false, async meeting =>
            new(await meeting.JoinAsync(new JoinMeeting(role, key, FullNameOf(http))), Link: null)
        );

    private static Task<IResult> JoinByLinkAsync(
        HttpContext http,
        IGrainFactory grains,
        string guid,
        string key,
        bool confirms
    )
    {
        string? visitor = null;
        return LeadInAsync(http, grains, guid, key, confirms, meeting =>
            meeting.JoinByLinkAsync(new JoinByLink(key, visitor ??= Visitor.Of(http), confirms))
        );
    }

    /// <summary>Leads somebody in, or says why not: by a page to browsers, by the envelope to programs.</summary>
    private static async Task<IResult> LeadInAsync(
        HttpContext http,
        IGrainFactory grains,
        string guid,
        string key,
        bool confirms,
        Func<IMeetingGrain, Task<LinkJoinOutcome>> join
    )
    {
        http.Response.Headers.Vary = "Accept, Accept-Language";
        var page = MeetingPage.For(http);
        var found = new LinkJoinOutcome(new(MeetingStatus.Unknown), Link: null);
        try
        {
            if (MeetingEndpoints.GuidOf(guid) is { } id && key.Length <= MaxKey)
            {
                found = await Retry.UntilAnsweredAsync(
                    _ => join(grains.GetMeetingGrain(id)),
                    s_patience,
                    http.RequestServices.GetRequiredService<TimeProvider>(),
                    http.RequestAborted
                );
            }
        }
        catch (Exception failure) when (page is not null && Outages.Include(failure))
        {
            return page.Unavailable();
        }

        var outcome = found.Outcome;
        switch (outcome.Status)
        {
            case MeetingStatus.Done:
                return confirms && page is not null ? page.LeadIn(outcome.Url!) : Results.Redirect(outcome.Url!);
            case MeetingStatus.NeedsConfirmation:
                return page?.Confirm(found.Link!.Content.Name) ?? MeetingProblems.NeedsConfirmation.ToResult();
            case MeetingStatus.Used:
                return page?.Used() ?? MeetingProblems.Used.ToResult();
            case MeetingStatus.Revoked:
                return page?.Revoked() ?? MeetingProblems.Revoked.ToResult();
            case MeetingStatus.Unavailable:
                return page?.Unavailable() ?? MeetingProblems.Unavailable.ToResult(outcome.Problem?.Message);
            case MeetingStatus.TooEarly when page is not null && found.Link is not null:
                // there the button appears when the time has come; what stands behind # reaches no server and no log
                return Results.Redirect($"/meeting/{guid}#link={key}");
            case MeetingStatus.TooEarly:
                return page?.TooEarly(outcome.At!.Value)
                    ?? MeetingProblems.TooEarly.ToResult($"The meeting opens at {Times.Format(outcome.At)}.");
            case MeetingStatus.TooLate:
                return page?.TooLate()
                    ?? MeetingProblems.TooLate.ToResult($"The meeting closed at {Times.Format(outcome.At)}.");
            case MeetingStatus.Refused:
                return page?.Refused() ?? MeetingProblems.Of(outcome.Problem!).ToResult();
            case MeetingStatus.NoServer:
                return page?.Refused() ?? MeetingProblems.UnknownServer.ToResult();
            default:
                // keys are too long to be guessed; who tries is refused all the same
                return await http.CountFailedAttemptAsync(GuessKind.Meetings) is { } wait
                    ? http.TooManyAttempts(wait)
                    : page?.Unknown() ?? MeetingProblems.UnknownMeeting.ToResult();
        }
    }

    /// <summary>As whom the visitor wants to come in; BigBlueButton takes no control characters.</summary>
    private static string? FullNameOf(HttpContext http)
    {
        var name = new string([
            .. http
                .Request.Query["fullName"]
                .ToString()
                .Where(character => !char.IsControl(character))
                .Take(MaxFullName),
        ]).Trim();
        return name.Length == 0 ? null : name;
    }

    private static async Task<IResult> EndedAsync(IGrainFactory grains, string slug, string guid, string token) =>
        MeetingEndpoints.GuidOf(guid) is { } id
        && token.Length <= MaxKey
        && await grains.GetMeetingGrain(id).EndedAsync(token)
            ? Envelope.Of(data: null)
            : MeetingProblems.UnknownMeeting.ToResult();
}

/// <summary>Knows a browser again for a few minutes: whose network lost the way in may press the button once more.</summary>
internal static class Visitor
{
    private const string Cookie = "actors-visitor";

    /// <summary>A cookie of this name is set by this very host over https, or by nobody (RFC 6265bis, 4.1.3.2).</summary>
    private const string SecureCookie = "__Host-" + Cookie;

    /// <summary>A hash of the browser's cookie, which it gets where it has none, and of the link.</summary>
    public static string Of(HttpContext http)
    {
        var name = http.Request.IsHttps ? SecureCookie : Cookie;
        var value = http.Request.Cookies[name];
        if (value is not { Length: > 0 and <= 64 })
        {
            value = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
            http.Response.Cookies.Append(
                name,
                value,
                new CookieOptions
                {
                    HttpOnly = true,
                    Secure = http.Request.IsHttps,
                    SameSite = SameSiteMode.Lax,
                    MaxAge = TimeSpan.FromMinutes(10),
                    Path = "/",
                }
            );
        }

        return Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes($"{value} {http.Request.Path}")).AsSpan(0, 8)
        );
    }
}
