using Actors.Notifications;

namespace Actors.Meetings;

/// <summary>Sends a push notification to the holders of personal links shortly before the meeting.</summary>
internal sealed class PushReminders(
    SavedMeeting saved,
    MessageStore messages,
    SkippedItemTracker skipped,
    IGrainFactory grains,
    IOptions<MeetingOptions> options,
    IOptions<PublicOptions> organisation,
    OrganisationProvider organisations,
    TimeProvider time
)
{
    private const int DefaultDurationMinutes = 60;

    /// <summary>Schedules an Orleans reminder to fire when the next push notification is due.</summary>
    /// <remarks>
    /// Call this before storing a new link. Otherwise a crash could leave the link without a reminder.
    /// </remarks>
    public async Task ScheduleNextAsync(StoredMeeting meeting, ImmutableArray<StoredLink> links)
    {
        if (links.All(link => link.Content.User is null))
        {
            return;
        }

        var now = time.GetUtcNow();
        if (links.Select(link => GetPushReminderTime(meeting, link, now)).Min() is { } due)
        {
            await saved.Grain.RegisterOrUpdateReminder(
                MeetingGrain.NotifyReminderName,
                due > now ? due - now : TimeSpan.Zero,
                ReminderExtensions.RetryInterval
            );
        }
        else
        {
            await saved.Grain.UnregisterReminderIfExistsAsync(MeetingGrain.NotifyReminderName);
        }
    }

    public async Task SendDueAsync()
    {
        if (saved.Meeting is not { } meeting || saved.Links.All(link => link.Content.User is null))
        {
            await saved.Grain.UnregisterReminderIfExistsAsync(MeetingGrain.NotifyReminderName);
            return;
        }

        var now = time.GetUtcNow();
        foreach (var link in saved.Links.Where(link => GetPushReminderTime(meeting, link, now) <= now))
        {
            var item = $"the reminder of link {link.Number} of meeting {new MaskedUuid(saved.Id)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => SendAsync(meeting, link, now));
            await saved.StoreLinkAsync(link with { IsReminded = true });
        }

        await ScheduleNextAsync(meeting, saved.Links);
    }

    /// <summary>Deletes the notifications sent before the meeting. They contain its name and a link.</summary>
    public async Task DeleteAsync(ImmutableArray<StoredLink> links)
    {
        var ids = await Task.WhenAll(
            links.Where(link => link.Content.User is not null).Select(saved.Keys.DerivePushReminderIdAsync)
        );
        await messages.DeleteAsync([.. ids], CancellationToken.None);
    }

    private async Task SendAsync(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var id = await saved.Keys.DerivePushReminderIdAsync(link);
        var command = new SendMessage(
            [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))],
            await CreateReminderContentAsync(meeting, link, now),
            link.Content.User,
            Users: [],
            Group: null
        );
        await grains.GetMessageGrain(id).SendAsync(command);
    }

    /// <summary>Returns when to send the push reminder to a link's holder, or null if there is none to send.</summary>
    private DateTimeOffset? GetPushReminderTime(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var isPending = link is { IsReminded: false, Revoked: null, Content.User: not null } && !link.HasExpired(now);
        if (!isPending || options.Value.RemindBefore <= TimeSpan.Zero)
        {
            return null;
        }

        var start = meeting.GetStartTime(organisation.Value.Zone, link);
        return start > now ? start - options.Value.RemindBefore : null;
    }

    private async Task<NotificationContent> CreateReminderContentAsync(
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
        var url = $"{site}/meeting/{saved.Id:D}{query}#link={await saved.Keys.DeriveLinkKeyAsync(link)}";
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
