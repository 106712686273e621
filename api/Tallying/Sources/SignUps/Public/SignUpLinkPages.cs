namespace Actors.Api.Tallying.Sources;

/// <summary>Renders what a sign-up's link shows in each of its states.</summary>
internal sealed class SignUpLinkPages(EventVisit visit)
{
    private Language Language => visit.Language;

    public EventPageLayout ShowUnconfirmed(SignUp signUp, SignUpPlaces places)
    {
        var free = (places.Types.FirstOrDefault(count => count.Type == signUp.Type) ?? places.Total).Free;
        var advice = signUp.ExpiresAt switch
        {
            { } until when until > visit.Now => DescribeHold(until),
            _ when free < signUp.Places && visit.Event.Settings.HasWaitingList => Language.L(
                "There are not enough places at the moment. Confirm to join the waiting list."
            ),
            _ => Language.L("Confirm now to get your tickets, if there are still enough places."),
        };
        return new(
            visit,
            Language.L("Confirm your sign-up"),
            $"""
            <p>{advice}</p>
            {RenderFacts(signUp)}
            {RenderConfirm(Language.L("Confirm"))}
            <p class="help">{Language.L("If you did not enter these details, or they are wrong, delete them.")}</p>
            {RenderWithdraw(Language.L("Delete this sign-up"))}
            """
        );
    }

    public EventPageLayout ShowWaiting(SignUp signUp, int position) =>
        new(
            visit,
            Language.L("You are on the waiting list"),
            $"""
            <p>{Language.L("You are number {position}. Watch your email: an offer lasts a limited time.", position)}</p>
            {RenderFacts(signUp)}
            <p class="help">{Language.L("If you leave, you lose your turn.")}</p>
            {RenderWithdraw(Language.L("Leave the waiting list"))}
            """
        );

    public EventPageLayout ShowOffer(SignUp signUp, DateTimeOffset until) =>
        new(
            visit,
            Language.L("It’s your turn"),
            $"""
            <p>{DescribeHold(until)}</p>
            {RenderFacts(signUp)}
            {RenderConfirm(Language.L("Accept the offer"))}
            <p class="help">{Language.L("If you decline, you also leave the waiting list.")}</p>
            {RenderWithdraw(Language.L("Decline the offer"))}
            """
        );

    public EventPageLayout ShowIssuing() =>
        new(visit, Language.L("Your tickets are being prepared"), RenderConfirm(Language.L("Show my tickets")));

    public EventPageLayout ShowTickets(IReadOnlyList<IssuedTicket> tickets)
    {
        if (tickets.Count == 0)
        {
            var advice = Language.L("You can sign up again while sign-up is open.");
            return EventPageLayout.ForMessage(visit, Language.L("This booking has no tickets left"), advice);
        }

        var cancelUrl = visit.GetUrl($"{visit.Path}/cancel");
        return new(
            visit,
            Language.L("You are signed up"),
            $"""
            <p>{Language.L("Each person shows their own ticket at the entrance.")}</p>
            <div class="stack">{tickets.Select(RenderTicketLink)}</div>
            {SafeHtml.When(!visit.IsOver, $"<a href=\"{cancelUrl}\">{Language.L("Can’t come? Cancel tickets")}</a>")}
            """
        );
    }

    public EventPageLayout ShowWithdrawn() =>
        EventPageLayout.ForMessage(
            visit,
            Language.L("Your sign-up has been deleted"),
            Language.L("You can sign up again while sign-up is open.")
        );

    public EventPageLayout ShowRefusal(ConfirmSignUpStatus outcome)
    {
        var (heading, advice) = outcome switch
        {
            _ when visit.IsOver => (
                Language.L("This event is over"),
                Language.L("Thank you for your interest. Look out for our next events.")
            ),
            ConfirmSignUpStatus.AlreadySignedUp => (
                Language.L("You have already signed up"),
                Language.L("Your earlier sign-up still applies. To replace it, cancel it with the link in its email.")
            ),
            ConfirmSignUpStatus.HasTicket => (
                Language.L("This address already has a ticket"),
                Language.L("You can request it on the event’s page. If you need another one, contact the organiser.")
            ),
            ConfirmSignUpStatus.Full => (
                Language.L("This event is full"),
                Language.L("Places can become free again, so come back later.")
            ),
            ConfirmSignUpStatus.Paused => (
                Language.L("Sign-up is paused"),
                Language.L("After a technical problem, the organiser is checking the places. Please try again later.")
            ),
            ConfirmSignUpStatus.Closed => (
                Language.L("Sign-up is closed"),
                Language.L("If you would still like to come, contact the organiser.")
            ),
            _ => (Language.L("This link has expired"), Language.L("You can sign up again while sign-up is open.")),
        };
        var status = outcome is ConfirmSignUpStatus.Expired ? StatusCodes.Status410Gone : StatusCodes.Status409Conflict;
        return EventPageLayout.ForMessage(visit, heading, advice, status);
    }

    private string DescribeHold(DateTimeOffset until) =>
        Language.L(
            "Reserved for you until {time}.",
            visit.FormatTime(SignUpRules.LimitToEvent(until, visit.Context.Rules))
        );

    private SafeHtml RenderTicketLink(IssuedTicket ticket) =>
        $"""
            <a class="button button-primary" href="{visit.GetUrl(ticket.Links.Page)}">
            {Language.L("Open ticket {code}", ticket.Code)}</a>
            """;

    private SafeHtml RenderFacts(SignUp signUp)
    {
        TextPair[] facts =
        [
            new(Language.L("Full name"), signUp.Name),
            new(Language.L("Email address"), signUp.Email),
            new(Language.L("Ticket type"), visit.GetTypeName(signUp.Type)),
            new(Language.L("Number of places"), Language.FormatNumber(signUp.Places)),
            .. signUp.Answers,
        ];
        var rows = facts
            .Where(fact => fact.Value.Length > 0)
            .Select(SafeHtml (fact) => $"<div><dt>{fact.Key}</dt><dd><bdi>{fact.Value}</bdi></dd></div>");
        return $"""<dl class="facts">{rows}</dl>""";
    }

    private SafeHtml RenderConfirm(string label) => RenderButton(visit.Path, "button-primary", label);

    private SafeHtml RenderWithdraw(string label) => RenderButton($"{visit.Path}/withdraw", "button-quiet", label);

    private SafeHtml RenderButton(string path, string style, string label) =>
        $"""<form method="post" action="{visit.GetUrl(path)}"><button class="button {style}">{label}</button></form>""";
}
