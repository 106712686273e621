namespace Actors.Api.Tallying.Mail;

/// <summary>Writes the email of a move, a call-off, a reminder or a cancelled ticket.</summary>
internal sealed class NoticeComposer(
    BundleReader bundles,
    EventMail eventMail,
    TicketMail ticketMail,
    CalendarAttachments calendars,
    EventSessionStore sessions,
    ScheduleNotices notices,
    EntryRulesLookup rulesLookup,
    SignUpPageStore signUpPages,
    TimeProvider time
) : IMailComposer
{
    public AttendeeMailKind Kind => AttendeeMailKind.Notice;

    public async Task<OutgoingMail> ComposeAsync(
        RequestedMail requested,
        TicketContext context,
        CancellationToken cancellationToken
    )
    {
        var template = eventMail.GetTemplate(requested);
        var language = eventMail.GetLanguage(template);
        var change = await ChangedSessions.ReadAsync(requested, context, bundles, sessions, cancellationToken);
        var own = change.Own;
        var bundle = await bundles.ReadAsync(own.IsEmpty ? requested : own, context, cancellationToken) with
        {
            Explanation = await ExplainAsync(requested, context, language, cancellationToken),
        };
        bundle = change.Describe(bundle, language);
        var mail = requested.Notice switch
        {
            ScheduleNoticeKind.CalledOff => await WriteCallOffAsync(change, bundle, language, cancellationToken),
            ScheduleNoticeKind.Reminder => WriteReminder(bundle, language),
            ScheduleNoticeKind.Cancelled => await WriteCancellationAsync(bundle, language, cancellationToken),
            _ when own.DeliversTickets => await WriteMoveAsync(template, bundle, language, cancellationToken),
            _ => await WriteMoveWithoutTicketsAsync(own, context.Rules, bundle, language, cancellationToken),
        };
        mail = await calendars.AttachChangesAsync(mail, change, language, cancellationToken);
        return mail with { Mailing = TallyingMailings.OfMessages(template.Campaign), ExpiresAt = requested.ExpiresAt };
    }

    private static string CreateId() => $"{TallyingMailKinds.MessageIdPrefix}{Guid.NewGuid():N}";

    private static List<MailLink> ListLinks(IssuedTicket ticket, Language language)
    {
        List<MailLink> links = [new(language.L("View ticket"), ticket.Links.Page)];
        if (ticket.CanBeCancelled)
        {
            links.Add(new(language.L("Can’t come? Cancel this ticket"), ticket.Links.Cancellation));
        }

        return links;
    }

    /// <summary>A move names the former times, because a family may have booked several dates.</summary>
    /// <remarks>
    /// A recipient who never knew those times gets only the new ones. That follows a missed notice, or a change of
    /// session without an email.
    /// </remarks>
    private async Task<string> ExplainAsync(
        RequestedMail requested,
        TicketContext context,
        Language language,
        CancellationToken cancellationToken
    )
    {
        if (
            requested is not { Notice: ScheduleNoticeKind.Moved, SessionId: { } id, Message: { } message }
            || await sessions.FindFormerTimesAsync(id, cancellationToken) is not { } former
            || await notices.HasMissedPreviousMoveAsync(message, requested.Recipient, cancellationToken)
            || requested.KnowsOnlyOtherTimes(former, await rulesLookup.GetHistoryAsync(context.Campaign.Slug))
        )
        {
            return requested.Template.Text;
        }

        var name = SessionTexts.FormatName(language, former, context.Rules.Event);
        return $"{language.L("This replaces the session of {session}.", name)}\n{requested.Template.Text}".TrimEnd();
    }

    private OutgoingMail WriteReminder(TicketBundle bundle, Language language)
    {
        var title = ScheduleNotice.GetTitle(ScheduleNoticeKind.Reminder, sessionId: null, language);
        var body = Begin(title, language.L("We look forward to seeing you."), bundle, language);
        foreach (var ticket in bundle.Tickets.Where(ticket => ticket.Links.Site.Length > 0))
        {
            body.AddList(
                ticket.IsNameless || ticket.WasTypedAtDoor ? ticket.Code : ticket.Name.Full,
                ListLinks(ticket, language)
            );
        }

        return Finish(title, body, bundle, language);
    }

    private Task<OutgoingMail> WriteCancellationAsync(
        TicketBundle bundle,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var ticket = bundle.Tickets[0] with { Status = TicketStatus.Revoked };
        var title = ScheduleNotice.GetTitle(ScheduleNoticeKind.Cancelled, sessionId: null, language);
        var body = Begin(title, language.L("Thank you for freeing your place."), bundle, language);
        body.AddText($"{ticket.GetOwnName(language)}\n{language.L("Ticket code: {code}", ticket.Code)}".TrimStart());
        var mail = Finish(title, body, bundle, language);
        return calendars.AttachAsync(mail, [ticket], language, cancellationToken);
    }

    private Task<OutgoingMail> WriteMoveAsync(
        AttendeeMailTemplate template,
        TicketBundle bundle,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var wording = DefaultTicketMail.Create(template.Campaign, template.Site, language);
        var mail = ticketMail.Create(CreateId(), wording, bundle with { HasNewTimes = true });
        return calendars.AttachAsync(mail, bundle.Tickets, language, cancellationToken);
    }

    private async Task<OutgoingMail> WriteMoveWithoutTicketsAsync(
        RequestedMail requested,
        EntryRules rules,
        TicketBundle bundle,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var title = ScheduleNotice.GetTitle(ScheduleNoticeKind.Moved, requested.SessionId, language);
        var headline = requested.SessionId is null
            ? language.L("The date, time or place has changed.")
            : language.L("The date or time has changed.");
        var body = Begin(title, headline, bundle, language);
        if (!requested.Tickets.IsEmpty)
        {
            body.AddText(
                requested.Tickets.Length == 1
                    ? language.L("Your ticket stays valid.")
                    : language.L("Your tickets stay valid.")
            );
        }

        var offers = requested.Parties.Where(party => party.OfferEnd is not null);
        if (offers.SelectMany(party => new[] { party.OfferEnd, party.SessionEnd }).Min() is { } end)
        {
            var deadline = $"{new RuleSentences(rules, language).FormatDateTime(end)} ({rules.Event.TimeZone})";
            body.AddText(
                language.L(
                    "A place is still offered to you. Accept by {time} with the link in our earlier email, or the "
                        + "offer goes to the next person.",
                    deadline
                )
            );
        }
        else if (!requested.Parties.IsEmpty)
        {
            body.AddText(language.L("You keep your position on the waiting list."));
        }

        var mail = Finish(title, body, bundle, language);
        return requested.Tickets.IsEmpty
            ? mail
            : await calendars.AttachAsync(mail, bundle.Tickets, language, cancellationToken);
    }

    private async Task<OutgoingMail> WriteCallOffAsync(
        ChangedSessions change,
        TicketBundle bundle,
        Language language,
        CancellationToken cancellationToken
    )
    {
        var requested = change.Own;
        var headline = (requested.SessionId, bundle.ChangedSessions.Length) switch
        {
            (null, _) => language.L("This event has been called off"),
            (_, > 1) => language.L("These sessions have been called off"),
            _ => language.L("This session has been called off"),
        };
        var title = ScheduleNotice.GetTitle(ScheduleNoticeKind.CalledOff, requested.SessionId, language);
        var body = Begin(title, headline, bundle, language);
        if (change.DescribeCallOff(language) is { Length: > 0 } consequence)
        {
            body.AddText(consequence);
        }

        var links = bundle.Tickets[0].Links;
        var page = await signUpPages.FindEventAsync(links.Campaign, cancellationToken);
        if (requested is { SessionId: not null, IsEmpty: false } && page is { IsPublic: true } && links.Site.Length > 0)
        {
            var url = $"{links.Site}{SignUpPageRules.GetPagePath(links.Campaign)}?language={language.Code}";
            body.AddButton(new(language.L("See the other dates"), url));
        }

        var mail = Finish(title, body, bundle, language);
        var calledOff = bundle.Tickets.Select(ticket => ticket with { Status = TicketStatus.CalledOff });
        return requested.Tickets.IsEmpty
            ? mail
            : await calendars.AttachAsync(mail, calledOff, language, cancellationToken);
    }

    private MailBuilder Begin(string title, string headline, TicketBundle bundle, Language language)
    {
        var summary = bundle.Summarise(time.GetUtcNow());
        string[] facts = [summary.EventName, summary.FormatDates(language), summary.Venue];
        var body = eventMail
            .CreateBuilder(title, bundle, language)
            .AddNotice(headline)
            .AddToPlainText(string.Join('\n', facts.Where(fact => fact.Length > 0)));
        return bundle.Explanation.Length > 0 ? body.AddText(bundle.Explanation) : body;
    }

    private OutgoingMail Finish(string title, MailBuilder body, TicketBundle bundle, Language language)
    {
        var summary = bundle.Summarise(time.GetUtcNow());
        var subject = $"{title} – {language.Isolate(summary.EventName)}";
        if (summary.Validity.Session is { } session)
        {
            subject += $", {SessionTexts.FormatName(language, session, summary.Event)}";
        }

        return eventMail.Frame(body.Build(CreateId(), bundle.Recipient, subject), bundle);
    }
}
