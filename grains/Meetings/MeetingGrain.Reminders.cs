using Actors.Notifications;

namespace Actors.Meetings;

// Handles the Orleans reminders. They send push notifications to participants shortly before the meeting, complete an
// interrupted rescheduling, and apply the retention periods.
internal sealed partial class MeetingGrain
{
    private const string ExpiryReminderName = "expiry";
    private const string NotifyReminderName = "remind";
    private const int DefaultDurationMinutes = 60;
    private static readonly TimeSpan s_expiryCheckInterval = TimeSpan.FromDays(1);

    /// <summary>How soon an Orleans reminder fires again after a failure. Orleans' minimum is one minute.</summary>
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMinutes(1);

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (reminderName == NotifyReminderName)
        {
            await SendDuePushRemindersAsync();
            return;
        }

        if (reminderName == RescheduleReminderName)
        {
            await FinishReschedulingAsync();
            return;
        }

        if (!await DeleteIfExpiredAsync())
        {
            await SendPendingInvitationsAsync(_meeting!);
            await UpdateMeetingListAsync();
            await ExpireRecordingsAndAttendanceAsync(_meeting!);

            // Remove the rows that a crash left.
            await UpdateRecordIndexAsync();
        }
    }

    private async Task UnregisterOrleansReminderAsync(string name)
    {
        if (await this.GetReminder(name) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    /// <summary>Schedules an Orleans reminder to fire when the next push notification is due.</summary>
    /// <remarks>
    /// Call this before storing a new link. Otherwise a crash could leave the link without a reminder.
    /// </remarks>
    private async Task ScheduleNextPushReminderAsync(StoredMeeting meeting, ImmutableArray<StoredLink> links)
    {
        if (links.All(link => link.Content.User is null))
        {
            return;
        }

        var now = time.GetUtcNow();
        if (links.Select(link => GetPushReminderTime(meeting, link, now)).Min() is { } due)
        {
            await this.RegisterOrUpdateReminder(
                NotifyReminderName,
                due > now ? due - now : TimeSpan.Zero,
                s_retryInterval
            );
        }
        else
        {
            await UnregisterOrleansReminderAsync(NotifyReminderName);
        }
    }

    private async Task SendDuePushRemindersAsync()
    {
        if (_meeting is { Closed: not null } closed)
        {
            await CloseAsync(closed);
            return;
        }

        if (_meeting is not { } meeting || _links.All(link => link.Content.User is null))
        {
            await UnregisterOrleansReminderAsync(NotifyReminderName);
            return;
        }

        var now = time.GetUtcNow();
        foreach (var link in _links.Where(link => GetPushReminderTime(meeting, link, now) <= now))
        {
            var item = $"the reminder of link {link.Number} of meeting {new MaskedUuid(Id)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => SendPushReminderAsync(meeting, link, now));
            await StoreLinkAsync(link with { IsReminded = true });
        }

        await ScheduleNextPushReminderAsync(meeting, _links);
    }

    private async Task SendPushReminderAsync(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var id = await DerivePushReminderIdAsync(link);
        var command = new SendMessage(
            [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))],
            await CreateReminderContentAsync(meeting, link, now),
            link.Content.User,
            Users: [],
            Group: null
        );
        await GrainFactory.GetMessageGrain(id).SendAsync(command);
    }

    /// <remarks>
    /// The message ID is the same on every attempt, so a retry sends no duplicate. It must also be unguessable, because
    /// the message contains the personal link.
    /// </remarks>
    private async Task<string> DerivePushReminderIdAsync(StoredLink link)
    {
        var suffix = link.Moves == 0 ? "" : $"-{link.Moves}";
        var purpose = $"reminder-{link.Number}-{link.Created.UtcTicks}{suffix}";
        return "meeting-" + await secrets.DeriveAsync(purpose, Id, CancellationToken.None);
    }

    /// <summary>Returns when to send the push reminder to a link's holder, or null if there is none to send.</summary>
    private DateTimeOffset? GetPushReminderTime(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var isPending = link is { IsReminded: false, Revoked: null, Content.User: not null };
        if (!isPending || _options.RemindBefore <= TimeSpan.Zero)
        {
            return null;
        }

        var start = GetStartTime(meeting, link);
        return start > now ? start - _options.RemindBefore : null;
    }

    /// <summary>
    /// Returns the meeting's start, or the link's opening time if that is later. Returns null if neither is set.
    /// </summary>
    private DateTimeOffset? GetStartTime(StoredMeeting meeting, StoredLink? link = null)
    {
        var plan = MeetingPlan.Parse(meeting.Content.Metadata, organisation.Value.Zone);
        return new[] { plan.Start ?? meeting.Content.NotBefore, link?.Content.NotBefore }.Max();
    }

    private async Task<NotificationContent> CreateReminderContentAsync(
        StoredMeeting meeting,
        StoredLink link,
        DateTimeOffset now
    )
    {
        var start = GetStartTime(meeting, link)!.Value;
        var plan = MeetingPlan.Parse(meeting.Content.Metadata, organisation.Value.Zone);
        var end = start + TimeSpan.FromMinutes(plan.DurationMinutes ?? DefaultDurationMinutes);
        var texts = InvitationTexts.ForLocale(link.Content.Locale, organisation.Value.Zone);
        var (summary, body) = texts.GetPushReminder(meeting.Content.Name, start);
        var url = $"{link.Address ?? meeting.Address}/meeting/{Id:D}#link={await DeriveLinkKeyAsync(link)}";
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
