namespace Actors.Api.Meetings;

/// <summary>The join links, and the callback that BigBlueButton calls when a conference ends.</summary>
internal static class JoinEndpoints
{
    private const int MaxKeyLength = 64;
    private const int MaxFullNameLength = 250;

    /// <summary>
    /// How long to keep retrying a join. It is long enough to survive a slow BigBlueButton server or a silo failure.
    /// </summary>
    private static readonly TimeSpan s_joinTimeout = TimeSpan.FromSeconds(10);

    public static void MapJoins(this IEndpointRouteBuilder meetings)
    {
        meetings
            .MapSharedLink("{guid}/join/user/{key}", MeetingRole.User)
            .WithName("joinAsUser")
            .WithSummary("Redirects a user to the conference, creating it if necessary.");
        meetings
            .MapSharedLink("{guid}/join/agent/{key}", MeetingRole.Agent)
            .WithName("joinAsAgent")
            .WithSummary("Redirects an agent to the conference as a moderator, creating it if necessary.");
        meetings
            .MapGet(
                "{guid}/join/link/{key}",
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key) =>
                    JoinByLinkAsync(http, grains, guid, key, isConfirmed: false)
            )
            .ProducesJoinResponses()
            .ProducesFile("text/html")
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("openMeetingLink")
            .WithSummary(
                "Redirects the holder of a personal link to the conference. "
                    + "For a single-use link or a browser, returns a confirmation page instead."
            );
        meetings
            .MapPost(
                "{guid}/join/link/{key}",
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key) =>
                    JoinByLinkAsync(http, grains, guid, key, isConfirmed: true)
            )
            .ProducesJoinResponses()
            .ProducesFile("text/html")
            .WithName("useMeetingLink")
            .WithSummary("Joins the conference through a personal link, and consumes the link if it is single-use.");
        meetings.MapGet("{guid}/ended/{token}", HandleEndedCallbackAsync).ExcludeFromDescription();
    }

    /// <summary>Maps a shared link and the target of its confirmation form. Returns the link's route.</summary>
    private static RouteHandlerBuilder MapSharedLink(this IEndpointRouteBuilder meetings, string path, MeetingRole role)
    {
        meetings
            .MapPost(
                path,
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key, string? fullName) =>
                    JoinAsync(http, grains, guid, role, key, fullName)
            )
            .ExcludeFromDescription();
        return meetings
            .MapGet(
                path,
                (HttpContext http, IGrainFactory grains, string slug, string guid, string key, string? fullName) =>
                    JoinAsync(http, grains, guid, role, key, fullName)
            )
            .ProducesJoinResponses()
            .ProducesFile("text/html");
    }

    private static RouteHandlerBuilder ProducesJoinResponses(this RouteHandlerBuilder join) =>
        join.Produces(StatusCodes.Status302Found)
            .ProducesProblem(StatusCodes.Status403Forbidden)
            .ProducesProblem(StatusCodes.Status404NotFound)
            .ProducesProblem(StatusCodes.Status410Gone)
            .ProducesProblem(StatusCodes.Status429TooManyRequests)
            .Produces<string>(StatusCodes.Status502BadGateway, "text/html");

    private static Task<IResult> JoinAsync(
        HttpContext http,
        IGrainFactory grains,
        string guid,
        MeetingRole role,
        string key,
        string? fullName
    )
    {
        var command = new JoinMeeting(role, key, CleanFullName(fullName), JoinIntent.IsInDoubt(http, isEmailed: false));
        return HandleJoinAsync(http, grains, guid, role, key, command.IsPreview, async meeting =>
            new(await meeting.JoinAsync(command), Link: null)
        );
    }

    private static Task<IResult> JoinByLinkAsync(
        HttpContext http,
        IGrainFactory grains,
        string guid,
        string key,
        bool isConfirmed
    )
    {
        // Compute the visitor's hash only once, although the lambda runs on every retry. Each call to GetHash can set a
        // new cookie, which would give a different hash.
        string? visitor = null;
        var isPreview = JoinIntent.IsInDoubt(http, isEmailed: true);
        return HandleJoinAsync(http, grains, guid, sharedRole: null, key, isPreview, meeting =>
        {
            visitor ??= VisitorCookie.GetHash(http, key);
            return meeting.JoinByLinkAsync(new JoinByLink(key, visitor, isConfirmed, isPreview));
        });
    }

    /// <summary>
    /// Redirects to the conference. If the join fails, returns an HTML page to browsers and a JSON error to other
    /// clients.
    /// </summary>
    private static async Task<IResult> HandleJoinAsync(
        HttpContext http,
        IGrainFactory grains,
        string guid,
        MeetingRole? sharedRole,
        string key,
        bool isPreview,
        Func<IMeetingGrain, Task<LinkJoinOutcome>> join
    )
    {
        http.Response.Headers.Vary = "Accept, Accept-Language, Cookie";
        var page = isPreview ? new JoinPageRenderer(http) : JoinPageRenderer.CreateIfHtmlAccepted(http);
        var result = new LinkJoinOutcome(new(MeetingStatus.Unknown), Link: null);
        try
        {
            if (MeetingReference.ParseGuid(guid) is { } id && key.Length <= MaxKeyLength)
            {
                result = await Retry.ExecuteAsync(
                    _ => join(grains.GetMeetingGrain(id)),
                    s_joinTimeout,
                    http.RequestServices.GetRequiredService<TimeProvider>(),
                    http.RequestAborted
                );
            }
        }
        catch (Exception exception) when (page is not null && Outages.IsOutage(exception))
        {
            return page.RenderUnavailable();
        }

        var language = FindGuestLanguage(http, result.Link?.Content);
        page = page is null ? null : new JoinPageRenderer(http, language);
        var outcome = result.Outcome;
        switch (outcome.Status)
        {
            case MeetingStatus.Done:
                if (page is not null)
                {
                    RememberAttempt(http, guid, sharedRole, key, language);
                }

                return HttpMethods.IsPost(http.Request.Method) && page is not null
                    ? page.RenderForwarding(outcome.Url!)
                    : Results.Redirect(outcome.Url!);
            case MeetingStatus.NeedsConfirmation:
                return page?.RenderConfirmation(
                    result.Link?.Content,
                    result.Meeting,
                    FindDeclinePath(http, guid, result.Link, language)
                )
                    ?? MeetingProblems.NeedsConfirmation.ToResult();
            case MeetingStatus.Used:
                return page?.RenderLinkUsed() ?? MeetingProblems.LinkAlreadyUsed.ToResult();
            case MeetingStatus.Revoked:
                return page?.RenderLinkRevoked() ?? MeetingProblems.LinkRevoked.ToResult();
            case MeetingStatus.HostChanged:
                return page?.RenderHostChanged() ?? MeetingProblems.HostChanged.ToResult();
            case MeetingStatus.InvitationOnly:
                return page?.RenderInvitationOnly() ?? MeetingProblems.InvitationOnly.ToResult();
            case MeetingStatus.Cancelled:
                return page?.RenderCancelled(outcome.CancellationReason) ?? MeetingProblems.MeetingCancelled.ToResult();
            case MeetingStatus.WaitingForAgent or MeetingStatus.TooEarly when page is not null:
                return Results.Redirect(
                    $"/meeting/{guid}{GuestLanguage.ToQuery(language)}{GetLobbyFragment(http, key)}"
                );
            case MeetingStatus.WaitingForAgent when outcome.At is { } outageStart:
                return MeetingProblems.WaitingForAgent.ToResult(
                    Translatable(
                        "The BigBlueButton server has not responded since {time}, so no one can join. Try again later.",
                        Times.Format(outageStart)
                    )
                );
            case MeetingStatus.WaitingForAgent:
                return MeetingProblems.WaitingForAgent.ToResult();
            case MeetingStatus.Unavailable:
                return page?.RenderUnavailable()
                    ?? MeetingProblems.BbbUnavailable.ToResult(MeetingProblems.DescribeOutage(outcome.Problem));
            case MeetingStatus.TooEarly:
                return MeetingProblems.TooEarly.ToResult(
                    Translatable("The meeting opens at {time}.", Times.Format(outcome.At))
                );
            case MeetingStatus.TooLate:
                return page?.RenderTooLate()
                    ?? MeetingProblems.TooLate.ToResult(
                        Translatable("The meeting closed at {time}.", Times.Format(outcome.At))
                    );
            case MeetingStatus.Refused:
                return page?.RenderRefused()
                    ?? PasserelleErrors.ToPermanentError(MeetingProblems.From(outcome.Problem!)).ToResult();
            case MeetingStatus.NoServer:
                return page?.RenderRefused() ?? MeetingProblems.UnknownServer.ToResult();
            default:
                // Keys are too long to guess, but failed attempts are rate limited anyway.
                if (await http.CountFailedAttemptAsync(MeetingGuesses.Meetings) is { } wait)
                {
                    return http.CreateTooManyAttemptsResult(wait);
                }

                return page?.RenderUnknownLink() ?? MeetingProblems.UnknownMeeting.ToResult();
        }
    }

    private static void RememberAttempt(
        HttpContext http,
        string guid,
        MeetingRole? sharedRole,
        string key,
        Language? language
    )
    {
        var slug = (string)http.GetRouteValue("slug")!;
        var fullName = CleanFullName(http.Request.Query["fullName"]);
        var attempt = new JoinAttempt(slug, sharedRole, key, fullName, language?.Code);
        attempt.Remember(http, MeetingReference.ParseGuid(guid)!.Value);
    }

    private static string? FindDeclinePath(HttpContext http, string guid, LinkInfo? link, Language? language) =>
        link?.DeclinableUntil > http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow()
            ? GuestLanguage.GetDeclinePath(MeetingReference.ParseGuid(guid)!.Value, link.Key, language)
            : null;

    private static Language? FindGuestLanguage(HttpContext http, LinkDefinition? link) =>
        http.HasSelectedLanguage()
            ? null
            : GuestLanguage.Find(link, http.RequestServices.GetRequiredService<OrganisationProvider>().Current);

    /// <summary>Identifies the visitor to the lobby page. A URL's fragment stays out of access logs.</summary>
    private static string GetLobbyFragment(HttpContext http, string key) =>
        CleanFullName(http.Request.Query["fullName"]) is { } name
            ? $"#link={key}&name={Uri.EscapeDataString(name)}"
            : $"#link={key}";

    /// <summary>Returns the requested display name without control characters, which BigBlueButton rejects.</summary>
    private static string? CleanFullName(string? requested)
    {
        var characters = (requested ?? "").Where(character => !char.IsControl(character)).Take(MaxFullNameLength);
        var name = new string([.. characters]).Trim();
        return name.Length == 0 ? null : name;
    }

    private static async Task<IResult> HandleEndedCallbackAsync(
        IGrainFactory grains,
        string slug,
        string guid,
        string token
    ) =>
        MeetingReference.ParseGuid(guid) is { } id
        && token.Length <= MaxKeyLength
        && await grains.GetMeetingGrain(id).HandleEndedCallbackAsync(token)
            ? BbbEnvelope.Success(data: null)
            : MeetingProblems.UnknownMeeting.ToResult();
}
