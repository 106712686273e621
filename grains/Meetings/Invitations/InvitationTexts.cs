namespace Actors.Meetings;

/// <summary>The texts of invitations, reminders and pushes in one language.</summary>
/// <param name="zone">The time zone in which times are shown, because the recipient's time zone is unknown.</param>
public sealed class InvitationTexts(Language language, TimeZoneInfo zone)
{
    private const int MaxPushNameLength = 150;

    public TimeZoneInfo Zone => zone;

    /// <summary>Gets the location shown in the calendar event when the meeting has no physical place.</summary>
    public string DefaultLocation => language.L("Video conference");

    /// <summary>Formats an instant as a long date, a time and the name of the time zone.</summary>
    public string FormatTime(DateTimeOffset time)
    {
        var local = TimeZoneInfo.ConvertTime(time, zone).DateTime;
        return language.L(
            "{date} at {time} ({zone})",
            language.FormatLongDate(DateOnly.FromDateTime(local)),
            language.FormatTime(TimeOnly.FromDateTime(local)),
            zone.Id
        );
    }

    /// <summary>The subject has the start, because many meetings have the same name.</summary>
    internal string GetSubject(Invitation invitation)
    {
        var subject = invitation switch
        {
            { RemainingHosts: not "" } => language.L("No longer your meeting: {meeting}", invitation.Title),
            { IsCancelled: true } => language.L("Cancelled: {meeting}", invitation.Title),
            { IsUpdate: true } => language.L("Changed: {meeting}", invitation.Title),
            { IsReminder: true } => language.L("Reminder: {meeting}", invitation.Title),
            _ => language.L("Meeting: {meeting}", invitation.Title),
        };
        return AppendStart(subject, FindStart(invitation));
    }

    internal string AppendStart(string subject, DateTimeOffset? time)
    {
        if (time is not { } start)
        {
            return subject;
        }

        var local = zone.ToLocalTime(start);
        var day = language.FormatDay(DateOnly.FromDateTime(local));
        return $"{subject} · {language.JoinDateAndTime(day, language.FormatTime(TimeOnly.FromDateTime(local)))}";
    }

    internal MailBuilder WriteBody(Invitation invitation, OrganisationProfile organisation)
    {
        var plan = MeetingPlan.Parse(invitation.Content.Metadata, zone);
        var name = invitation.Content.Name;
        var facts = ListFacts(invitation, plan);
        var body = new MailBuilder(organisation, language)
            .SetBanner(GetBannerLabel(invitation), name, [.. facts])
            .AddText(language.L("Hello {name},", invitation.Link.Name));
        if (DescribeChange(invitation) is { } change)
        {
            body.AddText(change);
        }
        else
        {
            body.AddToPlainText(language.L("You are invited to the meeting “{meeting}”.", name));
        }

        if (facts.Count > 0)
        {
            body.AddToPlainText(string.Join('\n', facts));
        }

        if (invitation.IsCancelled)
        {
            if (invitation is { WasMoved: true, RemainingHosts: "" })
            {
                body.AddText(
                    language.L("If you were given another date for this meeting, that date is cancelled too.")
                );
            }

            return invitation.CancellationReason is { } reason
                ? body.AddText(language.L("Reason: {reason}", reason))
                : body;
        }

        body.AddText(language.L("This is a video call. Join from a computer or phone with a camera and a microphone."));
        body.AddButton(new(language.L("Join the meeting"), invitation.Url), plainLabel: LinkLabel);
        if (!plan.ItemsToPrepare.IsEmpty)
        {
            body.AddText(DescribeItemsToPrepare(plan));
        }

        if (invitation.Content.AllowsRecording())
        {
            body.AddText(language.L("The host may record this meeting."));
        }

        if (invitation.DeclineUrl is { } declineUrl)
        {
            body.AddActions([new(language.L("I cannot come"), declineUrl)], isPrimary: false);
        }

        return body.AddRemark(GetDoNotShareWarning(invitation));
    }

    internal string GetCalendarDescription(Invitation invitation)
    {
        var plan = MeetingPlan.Parse(invitation.Content.Metadata, zone);
        var link = $"{LinkLabel} {invitation.Url}\n{GetDoNotShareWarning(invitation)}";
        return plan.ItemsToPrepare.IsEmpty ? link : $"{link}\n{DescribeItemsToPrepare(plan)}";
    }

    /// <summary>Returns the title and body of a push. A lock screen shows them, so they omit staff's reasons.</summary>
    internal (string Summary, string Body) GetPush(PushKind kind, string name, DateTimeOffset? start)
    {
        var line = new string([.. name.Where(character => !char.IsControl(character)).Take(MaxPushNameLength)]);
        if (kind is PushKind.Cancelled)
        {
            return (
                AppendStart(language.L("Cancelled: {meeting}", line), start),
                language.L("Your invitation to “{meeting}” has been cancelled. Your link no longer works.", line)
            );
        }

        return (kind, start) switch
        {
            (PushKind.StartingSoon, { } time) => (
                language.L("Starting soon: {meeting}", line),
                language.L(
                    "Your meeting starts at {time} ({zone}). Open this notification to join.",
                    language.FormatTime(TimeOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, zone).DateTime)),
                    zone.Id
                )
            ),
            (PushKind.DayBefore, { } time) => (
                language.L("Reminder: {meeting}", line),
                language.L("Your meeting is on {date}.", FormatTime(time))
            ),
            (PushKind.Moved, { } time) => (
                language.L("Changed: {meeting}", line),
                language.L("Your meeting has been moved to {date}.", FormatTime(time))
            ),
            _ => (
                AppendStart(language.L("Changed: {meeting}", line), start),
                language.L("Your meeting has changed. Open this notification for the details.")
            ),
        };
    }

    private string LinkLabel => language.L("Your personal link:");

    private DateTimeOffset? FindStart(Invitation invitation) =>
        CalendarAttachment.GetTimeRange(invitation.Content, invitation.Link, zone)?.Start;

    private string GetBannerLabel(Invitation invitation) =>
        invitation switch
        {
            { RemainingHosts: not "" } => language.P("title of a meeting email", "Changed"),
            { IsCancelled: true } => language.P("title of a meeting email", "Cancelled"),
            { IsUpdate: true } => language.P("title of a meeting email", "Changed"),
            { IsReminder: true } => language.P("title of an email", "Reminder"),
            _ => language.P("title of a meeting email", "Invitation"),
        };

    /// <summary>Returns null for a first invitation.</summary>
    private string? DescribeChange(Invitation invitation)
    {
        var name = invitation.Content.Name;
        return invitation switch
        {
            { RemainingHosts: not "" } => language.L(
                "You are no longer a host of “{meeting}”, and your link no longer works. The meeting takes place with {hosts}.",
                name,
                invitation.RemainingHosts
            ),
            { IsCancelled: true } => language.L(
                "Your invitation to “{meeting}” has been cancelled. Your link no longer works.",
                name
            ),
            { IsReminder: true } => language.L("This is a reminder of your meeting “{meeting}”.", name),
            { IsUpdate: false } => null,
            { IsRenewed: true } => language.L("The meeting “{meeting}” has changed. Use the link below.", name),
            _ => language.L("The meeting “{meeting}” has changed. Your link stays the same.", name),
        };
    }

    private List<string> ListFacts(Invitation invitation, MeetingPlan plan)
    {
        List<string> facts = [];
        if (FindStart(invitation) is { } start)
        {
            facts.Add(FormatTime(start));
        }

        if (invitation.OtherNames.Length > 0)
        {
            facts.Add(language.L("With: {names}", invitation.OtherNames));
        }

        if (plan.Venue is not null && !invitation.IsCancelled)
        {
            facts.Add(language.L("Where: {place}", plan.Venue));
        }

        return facts;
    }

    private string DescribeItemsToPrepare(MeetingPlan plan) =>
        language.L("Please have ready: {items}", string.Join(" · ", plan.ItemsToPrepare));

    private string GetDoNotShareWarning(Invitation invitation) =>
        invitation.Link.IsSingle
            ? language.L("This link is personal and works only once. Do not share it.")
            : language.L("This link is personal. Do not share it.");
}
