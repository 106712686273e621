using System.Net;

namespace Actors.Api.Meetings;

/// <summary>
/// Renders the HTML pages, in French or English, that a join link shows instead of redirecting to the conference, such
/// as "The meeting is over".
/// </summary>
internal sealed class MeetingPage
{
    private const int RetrySeconds = 5;
    private const int TooEarlyRetrySeconds = 30;

    private readonly HttpContext _http;
    private readonly bool _isFrench;

    private MeetingPage(HttpContext http)
    {
        _http = http;
        _isFrench = SmallPage.IsFrench(http);
    }

    /// <summary>Returns a renderer if the request accepts HTML, otherwise null.</summary>
    public static MeetingPage? CreateIfHtmlAccepted(HttpContext http) =>
        http.Request.GetTypedHeaders().Accept.Any(type => type.MediaType == "text/html" && type.Quality is not 0)
            ? new MeetingPage(http)
            : null;

    public IResult RenderUnavailable()
    {
        _http.Response.Headers.RetryAfter = RetrySeconds.ToString(CultureInfo.InvariantCulture);
        return CreateLocalizedPage(
            (
                "La visioconférence ne répond pas pour le moment",
                "Laissez cette page ouverte : elle réessaie toute seule, dans quelques secondes."
            ),
            (
                "The conference does not answer at the moment",
                "Leave this page open: it tries again by itself in a few seconds."
            ),
            StatusCodes.Status503ServiceUnavailable,
            RetrySeconds
        );
    }

    public IResult RenderTooEarly(DateTimeOffset opens)
    {
        var time = InvitationTexts.ForLocale(_isFrench ? "fr" : "en", _http.GetTimeZone()).FormatTime(opens);
        return CreateLocalizedPage(
            (
                "Le rendez-vous n'a pas encore commencé",
                $"Il ouvre le {time}. Laissez cette page ouverte : elle vous y conduira."
            ),
            ("The meeting has not begun yet", $"It opens on {time}. Leave this page open: it will lead you in."),
            StatusCodes.Status403Forbidden,
            TooEarlyRetrySeconds
        );
    }

    public IResult RenderTooLate() =>
        CreateLocalizedPage(
            ("Le rendez-vous est terminé", "Demandez un nouveau lien à la personne qui vous l'a envoyé."),
            ("The meeting is over", "Ask whoever sent you the link for a new one."),
            StatusCodes.Status403Forbidden
        );

    public IResult RenderUnknownLink() =>
        CreateLocalizedPage(
            ("Ce lien ne mène à aucun rendez-vous", "Vérifiez qu'il est complet, ou demandez-en un nouveau."),
            ("This link leads to no meeting", "Check that it is complete, or ask for a new one."),
            StatusCodes.Status404NotFound
        );

    public IResult RenderRefused() =>
        CreateLocalizedPage(
            (
                "La visioconférence n'a pas pu être ouverte",
                "Le serveur de visioconférence a refusé. Prévenez la personne qui vous a envoyé le lien."
            ),
            ("The conference could not be opened", "The conference server refused. Tell whoever sent you the link."),
            StatusCodes.Status502BadGateway
        );

    /// <summary>
    /// Renders the confirmation form for a single-use link. Email security scanners open links but do not submit forms,
    /// so they cannot use up the link.
    /// </summary>
    public IResult RenderConfirmation(string name)
    {
        var label = WebUtility.HtmlEncode((_isFrench ? "Entrer en tant que " : "Enter as ") + name);
        return CreateLocalizedPage(
            ("Votre lien personnel", "Il ne sert qu'une fois. Quand vous êtes prêt(e), entrez."),
            ("Your personal link", "It works once. Enter when you are ready."),
            extraHtml: $"<form method=\"post\"><button>{label}</button></form>"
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
        var label = _isFrench ? "Entrer" : "Enter";
        return CreateLocalizedPage(
            ("Un instant…", "Vous êtes conduit(e) dans la salle."),
            ("One moment…", "You are being led into the room."),
            extraHtml: $"<p><a class=\"go\" href=\"{WebUtility.HtmlEncode(url)}\">{label}</a></p>"
        );
    }

    public IResult RenderLinkUsed() =>
        CreateLocalizedPage(
            (
                "Ce lien a déjà servi",
                "Il ne menait qu'une seule personne, une seule fois. Si vous avez été déconnecté(e), "
                    + "ou si ce n'était pas vous, demandez un nouveau lien à la personne qui vous l'a envoyé."
            ),
            (
                "This link has been used",
                "It led one person in, once. If you were disconnected, or if it was not you, "
                    + "ask whoever sent you the link for a new one."
            ),
            StatusCodes.Status410Gone
        );

    public IResult RenderLinkRevoked() =>
        CreateLocalizedPage(
            ("Ce lien n'est plus valable", "Il a été retiré. Demandez à la personne qui vous l'a envoyé."),
            ("This link is no longer valid", "It was withdrawn. Ask whoever sent it to you."),
            StatusCodes.Status410Gone
        );

    private IResult CreateLocalizedPage(
        (string Title, string Text) french,
        (string Title, string Text) english,
        int status = 200,
        int? retrySeconds = null,
        string extraHtml = ""
    )
    {
        var (title, text) = _isFrench ? french : english;
        return SmallPage.Create(_http, title, $"<p>{text}</p>{extraHtml}", retrySeconds, status);
    }
}
