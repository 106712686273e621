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
    OrganisationProvider organisations,
    TimeProvider time
)
{
    private const int DefaultDurationMinutes = 60;

    /// <summary>How many earlier starts of a meeting are checked for a reminder that still has to be deleted.</summary>
    private const int MaxEarlierStarts = 10;

    /// <summary>How long a withdrawn reminder is stored. The pushes that remove it cannot be sent without it.</summary>
    private static readonly TimeSpan s_removalPeriod = TimeSpan.FromDays(1);

    /// <summary>Withdraws the reminders of revoked links. Sends those that are due, and marks their links.</summary>
    public async Task<MeetingState> ReconcileAsync(Guid meetingId, MeetingState state)
    {
        foreach (var (user, id) in await ListAsync(meetingId, state.Links, link => link.Revoked is not null))
        {
            await WithdrawAsync(user, id);
        }

        var meeting = state.GetMeeting();
        var now = time.GetUtcNow();
        foreach (var link in state.Links.Where(link => GetDueTime(meeting, link, now) <= now))
        {
            // A bad reminder is skipped, so that it does not block the others.
            var item = $"the reminder of link {link.Number} of meeting {new MaskedUuid(meetingId)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => SendAsync(meetingId, meeting, link, now));
            state = state.WithLink(link with { IsReminded = true });
        }

        return state;
    }

    /// <summary>Returns when the next reminder is due, or null if there is none to send.</summary>
    public DateTimeOffset? GetNextDueTime(MeetingState state) =>
        state.Links.Min(link => GetDueTime(state.GetMeeting(), link, time.GetUtcNow()));

    /// <summary>Deletes all reminders of these links. They contain the meeting's name and the link.</summary>
    public async Task DeleteAsync(Guid meetingId, IEnumerable<StoredLink> links)
    {
        var reminders = await ListAsync(meetingId, links, includesCurrent: _ => true);
        if (reminders.Count > 0)
        {
            await messages.DeleteAsync([.. reminders.Select(reminder => reminder.Id)], CancellationToken.None);
        }
    }

    /// <summary>Removes a reminder from the user's list, and from the devices whose browser allows that.</summary>
    private async Task WithdrawAsync(string user, string id)
    {
        if (await messages.ReadAsync(id, CancellationToken.None) is not { } message)
        {
            return;
        }

        var isBeingRemoved =
            time.GetUtcNow() - message.Created < s_removalPeriod
            && await grains.GetUserGrain(user).MarkNotificationAsync(id, NotificationMark.Forgotten, device: null)
                is NotificationStatus.Done;
        if (!isBeingRemoved)
        {
            // This also stops a reminder that has not reached the user's list yet.
            await messages.DeleteAsync([id], CancellationToken.None);
        }
    }

    /// <summary>Lists the possible reminders of earlier starts, and for some links also of the current one.</summary>
    private async Task<List<(string User, string Id)>> ListAsync(
        Guid meetingId,
        IEnumerable<StoredLink> links,
        Func<StoredLink, bool> includesCurrent
    )
    {
        var keys = new MeetingKeys(meetingId, secrets);
        List<(string User, string Id)> reminders = [];
        foreach (var link in links.Where(link => link.Content.User is not null))
        {
            var lastMove = includesCurrent(link) ? link.Moves : link.Moves - 1;
            for (var move = Math.Max(0, link.Moves - MaxEarlierStarts); move <= lastMove; move++)
            {
                reminders.Add((link.Content.User!, await keys.DerivePushReminderIdAsync(link with { Moves = move })));
            }
        }

        return reminders;
    }

    private DateTimeOffset? GetDueTime(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var isPending =
            link is { IsReminded: false, Revoked: null, Declined: null, Content.User: not null }
            && !link.HasExpired(now);
        if (!isPending || meeting.Closed is not null || options.Value.RemindBefore <= TimeSpan.Zero)
        {
            return null;
        }

        var start = meeting.GetStartTime(organisation.Value.Zone, link);
        return start > now ? start - options.Value.RemindBefore : null;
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
        var language = GuestLanguage.Find(link.Content, organisations.Current);
        var key = await new MeetingKeys(meetingId, secrets).DeriveLinkKeyAsync(link);
        var url = site + GuestLanguage.GetLobbyPath(meetingId, key, language);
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
