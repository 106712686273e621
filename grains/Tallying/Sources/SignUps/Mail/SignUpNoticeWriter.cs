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
        var language = organisation.ChooseLanguage(recipient.Language);
        var wording = GetWording(notice, language);
        string[] dates = notice.Sessions.IsEmpty
            ? [TicketTimes.For(rules, notice.Type, start: null, end: null).Describe(language)]
            : [.. notice.Sessions.Select(session => SessionTexts.FormatName(language, session, rules.Event))];
        var body = new MailBuilder(organisation, language);
        var sessions = SessionListTexts.For(language, notice.Sessions, rules.Event).ListLines();
        body.SetBanner(wording.Title, eventName, [.. sessions.DefaultIfEmpty(dates[0]), rules.Event.Venue]);
        if (dates is not [""])
        {
            body.AddToPlainText(string.Join('\n', dates));
        }

        body.AddText(wording.Text).AddButton(new(wording.Action, $"{site}{notice.Path}?language={language.Code}"));
        if (notice.Kind == SignUpNoticeKind.Confirmation)
        {
            body.AddRemark(language.L("Keep this email: the same link lets you see, add and cancel places later."));
        }

        if (notice.ResetKey is { } key)
        {
            var note = language.L(
                "If you did not ask for this email, ignore it. To protect you, we send only a few of them a day."
            );
            var resetUrl = $"{site}/events/{recipient.Campaign}/emails?key={key:N}&language={language.Code}";
            body.AddFootnote(note, new(language.L("Allow more emails today"), resetUrl));
        }
        else if (notice.Kind == SignUpNoticeKind.Confirmation)
        {
            body.AddFootnote(language.L("If you did not ask for this email, ignore it."));
        }

        // An address can include a display name, which would be a stranger's text.
        var to = new MailParty(Recipients.Parse(recipient.Address).Address);
        return body.Build(notice.MailId, to, $"{wording.Title} – {language.Isolate(eventName)}") with
        {
            DefaultPrivacyUrl = $"{site}/privacy",
            ExpiresAt = GetExpiry(notice),
        };
    }

    private Wording GetWording(SignUpNotice notice, Language language)
    {
        var deadline = FormatDeadline(notice, notice.Until, language);
        return notice.Kind switch
        {
            SignUpNoticeKind.Confirmation => new(
                language.L("Confirm your sign-up"),
                DescribeHold(notice, deadline, language),
                language.L("Review and confirm")
            ),
            SignUpNoticeKind.CalledOff => new(
                language.L("This session has been called off"),
                language.L(
                    "We are sorry: this session of {event} was called off before your tickets were ready.",
                    eventName
                ),
                language.L("Go to the event’s page")
            ),
            SignUpNoticeKind.NewLink => new(
                language.L("Your new link"),
                language.L(
                    "A ticket for {event} was replaced, so the earlier links to your places no longer work.",
                    eventName
                ),
                language.L("View my sign-up")
            ),
            SignUpNoticeKind.Waiting => new(
                language.L("You are on the waiting list"),
                language.L("If a place at {event} becomes available for you, we will offer it by email.", eventName)
                    + " "
                    + language.N(
                        "You are waiting for {count} place. Any tickets that you already have stay valid.",
                        "You are waiting for {count} places. Any tickets that you already have stay valid.",
                        notice.Places
                    ),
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

    /// <summary>Describes the best prospect of the form's sessions, and names those that have a worse one.</summary>
    /// <remarks>It names one deadline: the end of the hold, or without one the end of the link.</remarks>
    private string DescribeHold(SignUpNotice notice, string linkDeadline, Language language)
    {
        if (notice is { HeldUntil: null, Unreserved.IsEmpty: true, WaitingOnly.IsEmpty: false })
        {
            return language.L(
                "There are not enough places at the moment. Confirm by {time} to join the waiting list.",
                linkDeadline
            );
        }

        List<string> paragraphs = [];
        if (notice.HeldUntil is { } until)
        {
            var deadline = FormatDeadline(notice, until, language);
            paragraphs.Add(language.L("Please confirm now: your reservation ends on {time}.", deadline));
            if (!notice.Unreserved.IsEmpty)
            {
                paragraphs.Add(language.L("Not reserved until you confirm: {dates}.", ListDates(notice.Unreserved)));
            }
        }
        else
        {
            paragraphs.Add(
                language.L("No place is reserved for you until you confirm. The link works until {time}.", linkDeadline)
            );
        }

        if (!notice.WaitingOnly.IsEmpty)
        {
            paragraphs.Add(language.L("Waiting list only: {dates}.", ListDates(notice.WaitingOnly)));
        }

        return string.Join("\n\n", paragraphs);

        string ListDates(ImmutableArray<Guid?> ids) =>
            string.Join(
                " · ",
                notice
                    .Sessions.Where(session => ids.Contains(session.Id))
                    .Select(session => SessionTexts.FormatName(language, session, rules.Event))
            );
    }

    /// <summary>An email that waits for the mail server is not sent after what it offers has ended.</summary>
    private DateTimeOffset GetExpiry(SignUpNotice notice) =>
        notice.Kind switch
        {
            SignUpNoticeKind.Confirmation or SignUpNoticeKind.Offer => LimitDeadline(notice, notice.Until),
            SignUpNoticeKind.Waiting => LimitDeadline(
                notice with
                {
                    Sessions = [.. notice.Sessions.TakeLast(1)],
                },
                notice.Until
            ),
            _ => notice.Until,
        };

    private DateTimeOffset LimitDeadline(SignUpNotice notice, DateTimeOffset deadline) =>
        notice.Sessions.Select(session => session.End).Append(SignUpRules.LimitToEvent(deadline, rules)).Min();

    private string FormatDeadline(SignUpNotice notice, DateTimeOffset deadline, Language language)
    {
        var time = LimitDeadline(notice, deadline);
        return $"{new RuleSentences(rules, language).FormatDateTime(time)} ({rules.Event.TimeZone})";
    }

    private sealed record Wording(string Title, string Text, string Action);
}
