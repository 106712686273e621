namespace Actors.Meetings;

/// <summary>The texts of invitations and reminders in one language.</summary>
/// <param name="zone">The time zone in which times are shown, because the recipient's time zone is unknown.</param>
public sealed class InvitationTexts(Language language, TimeZoneInfo zone)
{
    private const int MaxReminderNameLength = 150;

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

    internal string GetSubject(Invitation invitation) =>
        invitation switch
        {
            { IsCancelled: true } => language.L("Cancelled: {meeting}", invitation.Content.Name),
            { IsUpdate: true } => language.L("Changed: {meeting}", invitation.Title),
            _ => language.L("Meeting: {meeting}", invitation.Title),
        };

    internal MailBuilder WriteBody(Invitation invitation, OrganisationProfile organisation)
    {
        var body = new MailBuilder(organisation, language).AddText(string.Join("\n\n", GetParagraphs(invitation)));
        if (!invitation.IsCancelled)
        {
            body.AddButton(new(language.L("Join the meeting"), invitation.Url), plainLabel: LinkLabel);
            body.AddText(GetDoNotShareWarning(invitation));
        }

        return body;
    }

    internal string GetCalendarDescription(Invitation invitation)
    {
        var plan = MeetingPlan.Parse(invitation.Content.Metadata, zone);
        var link = $"{LinkLabel} {invitation.Url}\n{GetDoNotShareWarning(invitation)}";
        return plan.ItemsToPrepare.IsEmpty ? link : $"{link}\n{DescribeItemsToPrepare(plan)}";
    }

    /// <summary>Returns the title and body of the push reminder that is sent shortly before the meeting.</summary>
    internal (string Summary, string Body) GetPushReminder(string name, DateTimeOffset start)
    {
        var clock = language.FormatTime(TimeOnly.FromDateTime(TimeZoneInfo.ConvertTime(start, zone).DateTime));
        var line = new string([.. name.Where(character => !char.IsControl(character)).Take(MaxReminderNameLength)]);
        return (
            language.L("Starting soon: {meeting}", line),
            language.L("Your meeting starts at {time} ({zone}). Open this notification to join.", clock, zone.Id)
        );
    }

    private string LinkLabel => language.L("Your personal link:");

    private IEnumerable<string> GetParagraphs(Invitation invitation)
    {
        var plan = MeetingPlan.Parse(invitation.Content.Metadata, zone);
        yield return language.L("Hello {name},", invitation.Link.Name);
        if (invitation.IsCancelled)
        {
            yield return language.L(
                "Your invitation to “{meeting}” has been cancelled. Your link no longer works.",
                invitation.Content.Name
            );
            yield break;
        }

        var name = invitation.Content.Name;
        yield return invitation switch
        {
            { IsUpdate: false } => language.L("You are invited to the meeting “{meeting}”.", name),
            { IsRenewed: true } => language.L("The meeting “{meeting}” has changed. Use the link below.", name),
            _ => language.L("The meeting “{meeting}” has changed. Your link stays the same.", name),
        };
        if (CalendarAttachment.GetTimeRange(invitation.Content, invitation.Link, zone) is { } time)
        {
            yield return language.L("When: {time}", FormatTime(time.Start));
        }

        if (invitation.OtherNames.Length > 0)
        {
            yield return language.L("With: {names}", invitation.OtherNames);
        }

        if (plan.Venue is not null)
        {
            yield return language.L("Where: {place}", plan.Venue);
        }

        if (!plan.ItemsToPrepare.IsEmpty)
        {
            yield return DescribeItemsToPrepare(plan);
        }

        yield return language.L(
            "This is a video call. Open your link on a computer or phone with a camera and a microphone."
        );
        if (invitation.Content.AllowsRecording())
        {
            yield return language.L("The host may record this meeting.");
        }
    }

    private string DescribeItemsToPrepare(MeetingPlan plan) =>
        language.L("Please have ready: {items}", string.Join(" · ", plan.ItemsToPrepare));

    private string GetDoNotShareWarning(Invitation invitation) =>
        invitation.Link.IsSingle
            ? language.L("This link is personal and works only once. Do not share it.")
            : language.L("This link is personal. Do not share it.");
}
