namespace Actors.Api.Meetings;

/// <summary>
/// Renders the HTML pages that a join link shows instead of redirecting to the conference, such as "The meeting is
/// over".
/// </summary>
internal sealed class JoinPageRenderer
{
    private const int RetrySeconds = 5;

    private readonly HttpContext _http;
    private readonly Language _language;

    public JoinPageRenderer(HttpContext http, Language? language = null)
    {
        _http = http;
        _language = language ?? http.GetPublicLanguage();
    }

    /// <summary>Returns a renderer if the request accepts HTML, otherwise null.</summary>
    public static JoinPageRenderer? CreateIfHtmlAccepted(HttpContext http) =>
        http.Request.GetTypedHeaders().Accept.Any(type => type.MediaType == "text/html" && type.Quality is not 0)
            ? new JoinPageRenderer(http)
            : null;

    public IResult RenderUnavailable()
    {
        _http.Response.Headers.RetryAfter = RetrySeconds.ToString(CultureInfo.InvariantCulture);
        return CreatePage(
            _language.L("The video conference is temporarily unavailable"),
            _language.L("Keep this page open. It will try again in a few seconds."),
            StatusCodes.Status503ServiceUnavailable,
            RetrySeconds
        );
    }

    public IResult RenderCancelled(string? reason) => CancelledMeetingPage.Create(_language, reason);

    public IResult RenderTooLate() =>
        CreatePage(
            _language.L("The meeting is over"),
            _language.L("Ask the organiser for a new link."),
            StatusCodes.Status403Forbidden
        );

    public IResult RenderUnknownLink() =>
        CreatePage(
            _language.L("Meeting not found"),
            _language.L("Check that the link is complete, or ask for a new one."),
            StatusCodes.Status404NotFound
        );

    public IResult RenderRefused() =>
        CreatePage(
            _language.L("The video conference could not be started"),
            _language.L("The conference server rejected the request. Contact the organiser."),
            StatusCodes.Status502BadGateway
        );

    public IResult RenderRefusal(JoinRefusal refusal, string? joinUrl) =>
        JoinRefusalPage.Create(_language, refusal, joinUrl);

    public IResult RenderConfirmation(LinkDefinition? link, MeetingDefinition? meeting, string? declinePath) =>
        JoinConfirmationPage.Create(_language, link, meeting, _http.GetTimeZone(), declinePath);

    /// <summary>
    /// Renders a page that forwards to the conference with a <c>Refresh</c> header. It is the response to the
    /// confirmation form. An HTTP redirect cannot be used there, because the Content-Security-Policy
    /// (<c>form-action</c>) blocks a form from redirecting to another origin.
    /// </summary>
    public IResult RenderForwarding(string url)
    {
        _http.Response.Headers["Refresh"] = "0;url=" + url;
        return JoinForwardingPage.Create(_language, url);
    }

    public IResult RenderLinkUsed() =>
        CreatePage(
            _language.L("This link has already been used"),
            _language.L(
                "It works only once. If you were disconnected, or someone else "
                    + "used it, ask the organiser for a new link."
            ),
            StatusCodes.Status410Gone
        );

    public IResult RenderLinkRevoked() =>
        CreatePage(
            _language.L("This link is no longer valid"),
            _language.L("This link has been revoked. Contact the organiser."),
            StatusCodes.Status410Gone
        );

    public IResult RenderHostChanged() =>
        CreatePage(
            _language.L("This link is no longer valid"),
            _language.L("The meeting’s host has changed. If you are hosting it, ask the organiser for the new link."),
            StatusCodes.Status410Gone
        );

    public IResult RenderInvitationOnly() =>
        CreatePage(
            _language.L("This meeting is by invitation only"),
            _language.L("Open your personal link, or ask the organiser for one."),
            StatusCodes.Status403Forbidden
        );

    private PageResult CreatePage(string title, string advice, int status, int? retrySeconds = null) =>
        AdvicePage.Create(_language, title, advice, status, retrySeconds);
}
