using Actors.Notifications;

namespace Actors.Meetings;

// Sends push reminders to the users of personal links shortly before the meeting, and deletes the expired meeting.
internal sealed partial class MeetingGrain
{
    private const string ExpiryReminder = "expiry";
    private const string NotifyReminder = "remind";
    private const int DefaultDurationMinutes = 60;
    private static readonly TimeSpan s_expiryCheckInterval = TimeSpan.FromDays(1);

    /// <summary>The retry interval for failed reminder work. One minute is Orleans' minimum reminder period.</summary>
    private static readonly TimeSpan s_retryInterval = TimeSpan.FromMinutes(1);

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (reminderName == NotifyReminder)
        {
            await RemindAsync();
            return;
        }

        if (_meeting is { } meeting && GetLastUse(meeting) > time.GetUtcNow() - _options.KeepFor)
        {
            await SendPendingInvitationsAsync(meeting);
            await UpdateListAsync();
            return;
        }

        await list.RemoveAsync(Id, CancellationToken.None);
        await this.WriteOrDeactivateAsync(state.ClearStateAsync);
        _meeting = null;
        _links = [];
        await CancelReminderAsync(ExpiryReminder);
        await CancelReminderAsync(NotifyReminder);
        LogExpired(Id);
    }

    /// <summary>Returns the start of the retention period: the closing time, or the last past or planned use.</summary>
    private DateTimeOffset? GetLastUse(StoredMeeting meeting) =>
        meeting.Closed ?? new[] { meeting.Updated, GetStart(meeting), meeting.Content.NotAfter, LastTimeRunning }.Max();

    private async Task CancelReminderAsync(string name)
    {
        if (await this.GetReminder(name) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    /// <summary>Schedules the Orleans reminder for the next push reminder that is due.</summary>
    /// <remarks>Call this before storing a new link, so that a crash cannot lose the link's reminder.</remarks>
    private async Task ScheduleReminderAsync(StoredMeeting meeting, ImmutableArray<StoredLink> links)
    {
        if (links.All(link => link.Content.User is null))
        {
            return;
        }

        var now = time.GetUtcNow();
        if (links.Select(link => GetReminderTime(meeting, link, now)).Min() is { } due)
        {
            await this.RegisterOrUpdateReminder(NotifyReminder, due > now ? due - now : TimeSpan.Zero, s_retryInterval);
        }
        else
        {
            await CancelReminderAsync(NotifyReminder);
        }
    }

    private async Task RemindAsync()
    {
        if (_meeting is { Closed: not null } closed)
        {
            await CloseAsync(closed);
            return;
        }

        if (_meeting is not { } meeting || _links.All(link => link.Content.User is null))
        {
            await CancelReminderAsync(NotifyReminder);
            return;
        }

        var now = time.GetUtcNow();
        foreach (var link in _links.Where(link => GetReminderTime(meeting, link, now) <= now))
        {
            var item = $"the reminder of link {link.Number} of meeting {new MaskedUuid(Id)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => SendReminderAsync(meeting, link, now));
            await StoreLinkAsync(link with { IsReminded = true });
        }

        await ScheduleReminderAsync(meeting, _links);
    }

    private async Task SendReminderAsync(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        // The id is stable, so a retry sends no duplicate, and secret, because it gives access to the link.
        var id =
            "meeting-"
            + await secrets.DeriveAsync($"reminder-{link.Number}-{link.Created.UtcTicks}", Id, CancellationToken.None);
        var command = new SendMessage(
            [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))],
            await CreateReminderContentAsync(meeting, link, now),
            link.Content.User,
            Users: [],
            Group: null
        );
        await GrainFactory.GetMessageGrain(id).SendAsync(command);
    }

    private async Task SendPendingInvitationsAsync(StoredMeeting meeting)
    {
        foreach (var link in _links.Where(link => link.HasToNotify))
        {
            var item = $"the invitation of link {link.Number} of meeting {new MaskedUuid(Id)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => SendPendingInvitationAsync(meeting, link));
        }
    }

    /// <summary>Returns when a link's push reminder is due, or null if none is pending.</summary>
    private DateTimeOffset? GetReminderTime(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var isPending = link is { IsReminded: false, Revoked: null, Content.User: not null };
        if (!isPending || _options.RemindBefore <= TimeSpan.Zero)
        {
            return null;
        }

        var start = GetStart(meeting, link);
        return start > now ? start - _options.RemindBefore : null;
    }

    /// <summary>Returns the later of the meeting's start and the link's opening time, or null without either.</summary>
    private DateTimeOffset? GetStart(StoredMeeting meeting, StoredLink? link = null)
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
        var start = GetStart(meeting, link)!.Value;
        var plan = MeetingPlan.Parse(meeting.Content.Metadata, organisation.Value.Zone);
        var end = start + TimeSpan.FromMinutes(plan.Minutes ?? DefaultDurationMinutes);
        var (summary, body) = InvitationTexts.Reminder(
            meeting.Content.Name,
            start,
            link.Content.Locale,
            organisation.Value.Zone
        );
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
