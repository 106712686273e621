namespace Actors.Api.Meetings;

/// <summary>
/// The errors of the meeting and link endpoints. Most permanent errors are sent with HTTP 200, as protocols/meetings.md
/// requires, because existing clients retry after any HTTP error. Unknown resources return 404.
/// </summary>
internal static class MeetingProblems
{
    public static readonly Problem Invalid = new("invalid", 200, "The request contains invalid values.");
    public static readonly Problem UnknownServer = new(
        "unknown_server",
        404,
        "No BigBlueButton server or pool with this name is configured."
    );
    public static readonly Problem UnknownMeeting = new("unknown_meeting", 404, "There is no such meeting.");
    public static readonly Problem IdempotentIdInUse = new(
        "id_not_unique",
        200,
        "This idempotent_id belongs to a meeting with different content. Meetings cannot be updated, so use a new id."
    );
    public static readonly Problem UnknownLink = new("unknown_link", 404, "The meeting has no such link.");
    public static readonly Problem LinkIdInUse = new(
        "id_not_unique",
        200,
        "This id belongs to a link with different content. Revoke that link first, or use a new id."
    );
    public static readonly Problem TooManyLinks = new(
        "too_many_links",
        200,
        "The meeting has as many personal links as it may (Bbb:MaxLinks): revoke some.",
        "La réunion a atteint son maximum de liens personnels (Bbb:MaxLinks) : révoquez-en."
    );
    public static readonly Problem LinkHasNoEmail = new(
        "no_email",
        200,
        "The link has no email address. Create a new link that has one."
    );
    public static readonly Problem NeedsConfirmation = new(
        "needs_confirmation",
        409,
        "This is a single-use link. Send a POST request to the same URL to use it."
    );
    public static readonly Problem LinkAlreadyUsed = new(
        "used",
        410,
        "This single-use link has already been used. Ask for a new one."
    );
    public static readonly Problem LinkRevoked = new("revoked", 410, "This link has been revoked. Ask for a new one.");
    public static readonly Problem TooEarly = new("too_early", 403, "The meeting is not open yet.");
    public static readonly Problem TooLate = new("too_late", 403, "The meeting is closed.");
    public static readonly Problem BbbUnavailable = new(
        "unavailable",
        503,
        "The BigBlueButton server does not answer; send the same request again.",
        "Le serveur BigBlueButton ne répond pas. Réessayez, ou testez-le dans l’onglet Serveurs."
    );
    public static readonly Problem ClosedButNotEnded = new(
        "unavailable",
        503,
        "The meeting is closed, but its server does not answer: "
            + "if people are still in it, end the conference again later.",
        "La réunion est close, mais son serveur ne répond pas : "
            + "s’il reste des participants, terminez la conférence plus tard."
    );
    public static readonly Problem MeetingClosed = new(
        "closed",
        200,
        "The meeting is closed: make a new one.",
        "La réunion est close : créez-en une nouvelle."
    );

    /// <summary>Converts a BigBlueButton error to a problem, using its message key as the error code.</summary>
    public static Problem From(BbbProblem problem) =>
        new(
            problem.Key.Length > 0 ? problem.Key : "refused",
            200,
            problem.Message.Length > 0 ? problem.Message : "BigBlueButton refused the call and did not say why.",
            $"BigBlueButton refuse la demande ({problem.Key}). Testez le serveur dans l’onglet Serveurs."
        );
}
