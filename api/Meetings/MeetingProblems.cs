namespace Actors.Api.Meetings;

/// <summary>
/// The errors of the meeting and link endpoints. <see cref="PasserelleErrors"/> adapts them for <c>/bbb</c>.
/// </summary>
internal static class MeetingProblems
{
    public static readonly LocalizableText PeriodIsReversed = Translatable("notAfter is before notBefore.");
    public static readonly LocalizableText ClosesTooEarly = Translatable(
        "The links would expire before the meeting starts. Send a later notAfter."
    );
    public static readonly LocalizableText OpensTooLate = Translatable(
        "The links would not work until the meeting is over. Send an earlier notBefore."
    );

    public static readonly Problem UnknownServer = new(
        "unknown_server",
        404,
        Translatable("No BigBlueButton server or pool with this name is configured.")
    );
    public static readonly Problem UnknownMeeting = new(
        "unknown_meeting",
        404,
        Translatable("There is no such meeting.")
    );
    public static readonly Problem IdempotentIdInUse = new(
        "id_not_unique",
        409,
        Translatable(
            "This idempotentId belongs to a meeting with different content, or to one that was erased. "
                + "Use a new id, or reschedule the meeting."
        )
    );
    public static readonly Problem UnknownLink = new(
        "unknown_link",
        404,
        Translatable("The meeting has no such link.")
    );
    public static readonly Problem LinkIdInUse = new(
        "id_not_unique",
        409,
        Translatable(
            "This id belongs to a link with different content, or to one that was erased. "
                + "Revoke the link if it exists, or use a new id."
        )
    );
    public static readonly Problem TooManyLinks = new(
        "too_many_links",
        409,
        Translatable("The meeting has reached its limit of personal links (Bbb:MaxLinks). Revoke some first.")
    );
    public static readonly Problem LinkHasNoEmail = new(
        "no_email",
        409,
        Translatable("The link has no email address. Create a new link that has one.")
    );
    public static readonly Problem NeedsConfirmation = new(
        "needs_confirmation",
        409,
        Translatable("This is a single-use link. Send a POST request to the same URL to use it.")
    );
    public static readonly Problem LinkAlreadyUsed = new(
        "used",
        410,
        Translatable("This single-use link has already been used. Ask for a new one.")
    );
    public static readonly Problem LinkRevoked = new(
        "revoked",
        410,
        Translatable("This link has been revoked. Ask for a new one.")
    );
    public static readonly Problem HostChanged = new(
        "host_changed",
        410,
        Translatable(
            "This link was replaced, because the meeting’s host has changed. Read the meeting to get the new one."
        )
    );
    public static readonly Problem InvitationOnly = new(
        "invitation_only",
        403,
        Translatable("Open your personal link, or ask the organiser for one.")
    );
    public static readonly Problem TooEarly = new("too_early", 403, Translatable("The meeting is not open yet."));
    public static readonly Problem TooLate = new("too_late", 403, Translatable("The meeting is closed."));
    public static readonly Problem MeetingCancelled = new(
        "cancelled",
        410,
        Translatable("The meeting has been cancelled.")
    );
    public static readonly Problem WaitingForAgent = new(
        "waiting_for_agent",
        403,
        Translatable("The host has not joined yet. Try again in a few seconds.")
    );
    public static readonly Problem UnknownRecording = new(
        "unknown_recording",
        404,
        Translatable("The meeting has no such recording. It may already have been deleted.")
    );
    public static readonly Problem RecordingInProcess = new(
        "processing",
        503,
        Translatable("BigBlueButton is still processing this recording. Delete it when it is ready.")
    );
    public static readonly Problem BbbUnavailable = new(
        "unavailable",
        503,
        Translatable("The BigBlueButton server is not responding. Try again.")
    );
    public static readonly Problem ClosedButNotEnded = new(
        "unavailable",
        503,
        Translatable(
            "The meeting is closed, but its BigBlueButton server is not responding. If "
                + "people are still in the conference, try ending it again later."
        )
    );
    public static readonly Problem MeetingClosed = new(
        "closed",
        409,
        Translatable("The meeting is closed. Create a new one.")
    );

    /// <summary>Converts a BigBlueButton error to a problem, using its message key as the error code.</summary>
    public static Problem From(BbbProblem problem) =>
        new(
            problem.Key.Length > 0 ? problem.Key : "refused",
            422,
            problem.Message.Length > 0
                ? BbbErrorTexts.DescribeRejection(problem.Message)
                : Translatable("BigBlueButton rejected the request without giving a reason.")
        );

    /// <summary>Returns the detail for <see cref="BbbUnavailable"/>, or null if the cause is unknown.</summary>
    public static LocalizableText? DescribeOutage(BbbProblem? problem) =>
        problem is null ? null : BbbErrorTexts.DescribeOutage(problem.Message);

    public static Problem From(LinkStatus rejection) =>
        rejection switch
        {
            LinkStatus.NotUnique => LinkIdInUse,
            LinkStatus.Closed => MeetingClosed,
            LinkStatus.Full => TooManyLinks,
            LinkStatus.NotInvitable => LinkHasNoEmail,
            LinkStatus.UnknownLink => UnknownLink,
            _ => UnknownMeeting,
        };
}
