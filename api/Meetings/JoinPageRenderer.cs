using System.Net;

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

    public JoinPageRenderer(HttpContext http)
    {
        _http = http;
        _language = http.GetLanguage(InvitationTexts.LanguageArea);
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

    public IResult RenderCancelled() =>
        CreatePage(
            _language.L("The meeting has been cancelled"),
            _language.L("To arrange another one, contact the person who invited you."),
            StatusCodes.Status410Gone
        );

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

    /// <summary>
    /// Renders the button that joins. Email security scanners and link previews open links, but do not submit forms.
    /// </summary>
    /// <param name="link">The personal link, or null for a shared one.</param>
    /// <param name="meeting">The meeting to name, or null.</param>
    public IResult RenderConfirmation(LinkDefinition? link, MeetingDefinition? meeting)
    {
        var label = link is null ? _language.L("Join the meeting") : _language.L("Join as {name}", link.Name);
        var hostWarning = _language.L("Guests can join as soon as a host is in the conference, even before the start.");
        return CreatePage(
            link is null ? _language.L("Your meeting") : _language.L("Your personal link"),
            link is { IsSingle: true }
                ? _language.L("This link works only once. Join when you are ready.")
                : _language.L("You can join now."),
            extraHtml: Describe(meeting)
                + (link?.Role is MeetingRole.Agent ? $"<p>{WebUtility.HtmlEncode(hostWarning)}</p>" : "")
                + $"<form method=\"post\"><button>{WebUtility.HtmlEncode(label)}</button></form>"
        );
    }

    /// <summary>
    /// Renders a page that forwards to the conference with a <c>Refresh</c> header. It is the response to the
    /// confirmation form. An HTTP redirect cannot be used there, because the Content-Security-Policy
    /// (<c>form-action</c>) blocks a form from redirecting to another origin.
    /// </summary>
    public IResult RenderForwarding(string url)
    {
        _http.Response.Headers["Refresh"] = "0;url=" + url;
        var label = WebUtility.HtmlEncode(_language.L("Join the meeting"));
        return CreatePage(
            _language.L("One moment…"),
            _language.L("Connecting you to the meeting."),
            extraHtml: $"<p><a class=\"go\" href=\"{WebUtility.HtmlEncode(url)}\">{label}</a></p>"
        );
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

    public IResult RenderInvitationOnly() =>
        CreatePage(
            _language.L("This meeting is by invitation only"),
            _language.L("Open your personal link, or ask the organiser for one."),
            StatusCodes.Status403Forbidden
        );

    private string Describe(MeetingDefinition? meeting)
    {
        if (meeting is null)
        {
            return "";
        }

        var texts = new InvitationTexts(_language, _http.GetTimeZone());
        var start = MeetingPlan.Parse(meeting.Metadata, texts.Zone).Start ?? meeting.NotBefore;
        var time = start is { } known ? texts.FormatTime(known) : "";
        return $"<p><strong>{WebUtility.HtmlEncode(meeting.Name)}</strong><br>{WebUtility.HtmlEncode(time)}</p>";
    }

    private IResult CreatePage(
        string title,
        string text,
        int status = StatusCodes.Status200OK,
        int? retrySeconds = null,
        string extraHtml = ""
    )
    {
        var content = $"<p>{WebUtility.HtmlEncode(text)}</p>{extraHtml}";
        return SmallPage.Create(_http, _language, title, content, retrySeconds, status);
    }
}
