namespace Actors.Tallying.Sources;

/// <summary>Words a <see cref="SignUpNotice"/>. It is given nothing from the form but the address.</summary>
/// <param name="site">The base URL of links, without a trailing slash.</param>
internal sealed class SignUpNoticeWriter(
    OrganisationProfile organisation,
    string site,
    string eventName,
    EntryRules rules
)
{
    public OutgoingMail Write(SignUpNotice notice)
    {
        var recipient = notice.Recipient;
        var language = Languages.Choose([recipient.Language, organisation.DefaultLanguage.Code], "ticket");
        var wording = GetWording(notice, language);
        var dates = TicketTimes.For(rules, type: null, start: null, end: null).Describe(language);
        var body = new MailBuilder(organisation, language);
        body.SetBanner(wording.Title, eventName, dates, rules.Event.Place);
        if (notice.Kind == SignUpNoticeKind.Offer && dates.Length > 0)
        {
            // The dates may have changed since the sign-up.
            body.AddToPlainText(dates);
        }

        body.AddText(wording.Text).AddButton(new(wording.Action, site + notice.Path));
        if (notice.ResetKey is { } key)
        {
            var note = language.L(
                "If you did not ask for this email, ignore it. To protect you, we send only a few of them a day."
            );
            var resetUrl = $"{site}/events/{recipient.Campaign}/emails?key={key:N}&language={language.Code}";
            body.AddFootnote(note, new(language.L("Allow more emails today"), resetUrl));
        }

        // An address can include a display name, which would be a stranger's text.
        var to = new MailParty(Recipients.Parse(recipient.Address).Address);
        return body.Build(notice.MailId, to, $"{wording.Title} – {eventName}") with
        {
            DefaultPrivacyUrl = $"{site}/privacy",
            ExpiresAt = notice.Until,
        };
    }

    private Wording GetWording(SignUpNotice notice, Language language)
    {
        var deadline = FormatDeadline(notice.Until, language);
        return notice.Kind switch
        {
            SignUpNoticeKind.Confirmation => new(
                language.L("Confirm your email address"),
                language.L("To complete your sign-up for {event}, confirm it by {time}.", eventName, deadline)
                    + " "
                    + DescribeHold(notice, language),
                language.L("Review and confirm")
            ),
            SignUpNoticeKind.AlreadySignedUp => new(
                language.L("You have already signed up"),
                language.L("This address was entered again for {event}. Your sign-up has not changed.", eventName),
                language.L("View my sign-up")
            ),
            SignUpNoticeKind.Waiting => new(
                language.L("You are on the waiting list"),
                language.L("If a place at {event} becomes available for you, we will offer it by email.", eventName),
                language.L("View my sign-up")
            ),
            _ => new(
                language.L("A place is available for you"),
                language.L(
                    "You can now attend {event}. Accept by {time}, or the offer goes to the next person.",
                    eventName,
                    deadline
                ),
                language.L("Accept or decline")
            ),
        };
    }

    private string DescribeHold(SignUpNotice notice, Language language) =>
        notice.HeldUntil is { } until
            ? language.L("Do so now, because your reservation ends on {time}.", FormatDeadline(until, language))
            : language.L("No place is reserved for you yet, so it is best to confirm now.");

    private string FormatDeadline(DateTimeOffset deadline, Language language)
    {
        var time = SignUpRules.LimitToEvent(deadline, rules);
        return $"{new RuleSentences(rules, language).FormatDateTime(time)} ({rules.Event.TimeZone})";
    }

    private sealed record Wording(string Title, string Text, string Action);
}
