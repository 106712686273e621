namespace Actors.Api.Tallying.Sources;

/// <summary>Tells the owner of an address why a sign-up gives no place, and what to do.</summary>
/// <remarks>No text promises a new sign-up, because the person may be blocked.</remarks>
internal static class SignUpRefusals
{
    public static (string Heading, string Advice) Explain(
        EventVisit visit,
        ConfirmSignUpStatus status,
        OwnSignUp? place = null
    )
    {
        var language = visit.Language;
        var session = place?.Session;
        return status switch
        {
            _ when visit.Details.IsCalledOff => (
                language.L("This event has been called off"),
                language.L("Thank you for your interest. Look out for our next events.")
            ),
            _ when visit.IsOver => (
                language.L("This event is over"),
                language.L("Thank you for your interest. Look out for our next events.")
            ),
            _ when session is { IsCalledOff: true } => (
                language.L("This session has been called off"),
                language.L("The event’s page shows what is still available.")
            ),
            ConfirmSignUpStatus.AlreadySignedUp => (
                language.L("You have already asked for this place"),
                language.L("Your earlier request still applies. To bring another person, add a place in their name.")
            ),
            ConfirmSignUpStatus.HasTicket => (
                language.L("This person already has a ticket"),
                language.L("You can request it on the event’s page. If you need another one, contact the organiser.")
            ),
            ConfirmSignUpStatus.LimitReached => (
                language.L("This would be too many places"),
                DescribeLimit(visit.Event.Settings, visit.Details, language)
            ),
            ConfirmSignUpStatus.Blocked => (
                language.L("A ticket for this address is blocked"),
                language.L("If you would still like to come, contact the organiser.")
            ),
            ConfirmSignUpStatus.Full => (
                session is null ? language.L("This event is full") : language.L("No places left"),
                language.L("Places can become free again, so come back later.")
            ),
            ConfirmSignUpStatus.Paused => (
                language.L("Sign-up is paused"),
                language.L("After a technical problem, the organiser is checking the places. Please try again later.")
            ),
            ConfirmSignUpStatus.Closed when place is { IsOnClosedList: true } => (
                language.L("This waiting list is closed"),
                language.L("The event’s page shows what is still available.")
            ),
            ConfirmSignUpStatus.Closed => (
                language.L("Sign-up is closed"),
                language.L("If you would still like to come, contact the organiser.")
            ),
            _ => (language.L("This link has expired"), language.L("The event’s page shows what is still available.")),
        };
    }

    public static string DescribeLimit(SignUpSettings settings, EventDetails details, Language language) =>
        language.N(
            "An email address can have {count} upcoming place, including waiting lists.",
            "An email address can have up to {count} upcoming places, including waiting lists.",
            settings.GetUpcomingLimit(details.HasSessions)
        );
}
