using Actors.Notifications;

namespace Actors.Meetings;

/// <summary>Sends a push notification to the holders of personal links shortly before the meeting.</summary>
internal sealed class PushReminders(
    MeetingSecrets secrets,
    MessageStore messages,
    SkippedItemTracker skipped,
    IGrainFactory grains,
    IOptions<MeetingOptions> options,
    IOptions<PublicOptions> organisation,
    OrganisationProvider organisations
)
{
    private const int DefaultDurationMinutes = 60;

    public static bool HasRecipients(IEnumerable<StoredLink> links) => links.Any(link => link.Content.User is not null);

    /// <summary>Returns when to send the push reminder to a link's holder, or null if there is none to send.</summary>
    public DateTimeOffset? GetDueTime(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var isPending = link is { IsReminded: false, Revoked: null, Content.User: not null } && !link.HasExpired(now);
        if (!isPending || options.Value.RemindBefore <= TimeSpan.Zero)
        {
            return null;
        }

        var start = meeting.GetStartTime(organisation.Value.Zone, link);
        return start > now ? start - options.Value.RemindBefore : null;
    }

    /// <summary>Sends a link's reminder. A bad one is skipped, so that it does not block the others.</summary>
    public async Task SendOrSkipAsync(Guid meetingId, StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var item = $"the reminder of link {link.Number} of meeting {new MaskedUuid(meetingId)}";
        await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => SendAsync(meetingId, meeting, link, now));
    }

    /// <summary>Deletes the notifications sent before the meeting. They contain its name and a link.</summary>
    public async Task DeleteAsync(Guid meetingId, IEnumerable<StoredLink> links)
    {
        var keys = new MeetingKeys(meetingId, secrets);
        var ids = await Task.WhenAll(
            links.Where(link => link.Content.User is not null).Select(keys.DerivePushReminderIdAsync)
        );
        await messages.DeleteAsync([.. ids], CancellationToken.None);
    }

    private async Task SendAsync(Guid meetingId, StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var id = await new MeetingKeys(meetingId, secrets).DerivePushReminderIdAsync(link);
        var command = new SendMessage(
            [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))],
            await CreateReminderContentAsync(meetingId, meeting, link, now),
            link.Content.User,
            Users: [],
            Group: null
        );
        await grains.GetMessageGrain(id).SendAsync(command);
    }

    private async Task<NotificationContent> CreateReminderContentAsync(
        Guid meetingId,
        StoredMeeting meeting,
        StoredLink link,
        DateTimeOffset now
    )
    {
        var start = meeting.GetStartTime(organisation.Value.Zone, link)!.Value;
        var plan = MeetingPlan.Parse(meeting.Content.Metadata, organisation.Value.Zone);
        var end = start + TimeSpan.FromMinutes(plan.DurationMinutes ?? DefaultDurationMinutes);
        var texts = new InvitationTexts(
            organisations.Current.ChooseLanguage(link.Content.Locale),
            organisation.Value.Zone
        );
        var (summary, body) = texts.GetPushReminder(meeting.Content.Name, start);
        var site = link.GetSite(meeting, organisations.Current);
        var query = GuestLanguage.ToQuery(GuestLanguage.Find(link.Content, organisations.Current));
        var key = await new MeetingKeys(meetingId, secrets).DeriveLinkKeyAsync(link);
        var url = $"{site}/meeting/{meetingId:D}{query}#link={key}";
        return new NotificationContent(
            "meetings",
            summary,
            body,
            url,
            Icon: null,
            Image: null,
            link.Content.Locale,
            Actions: [],
            (int)Math.Min(int.MaxValue, (end - now).TotalSeconds),
            Urgency.High,
            Topic: null,
            ValidFrom: null,
            end
        );
    }
}
