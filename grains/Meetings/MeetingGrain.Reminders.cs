using Actors.Notifications;
using Actors.Tallying;

namespace Actors.Meetings;

/// <summary>What is done later: reminding the users of personal links shortly before the meeting, and forgetting the meeting when it is old.</summary>
internal sealed partial class MeetingGrain
{
    private const string Expiry = "expiry";
    private const string Remind = "remind";
    private static readonly TimeSpan ExpiryCheck = TimeSpan.FromDays(1);

    /// <summary>The shortest that a reminder knows: tried so often until it is done.</summary>
    private static readonly TimeSpan BetweenTries = TimeSpan.FromMinutes(1);

    public async Task ReceiveReminder(string reminderName, TickStatus status)
    {
        if (reminderName == Remind)
        {
            await RemindAsync();
            return;
        }

        if (_meeting is { } meeting && LastUseOf(meeting) > time.GetUtcNow() - _options.KeepFor)
        {
            await SendPendingInvitationsAsync(meeting);
            await UpdateListAsync();
            return;
        }

        await list.RemoveAsync(Id, CancellationToken.None);
        await this.OrDeactivateAsync(state.ClearStateAsync);
        (_meeting, _links) = (null, []);
        await EndReminderAsync(Expiry);
        await EndReminderAsync(Remind);
        LogForgotten(Id);
    }

    /// <summary>Past or planned.</summary>
    private DateTimeOffset? LastUseOf(StoredMeeting meeting) =>
        meeting.Closed ?? new[] { meeting.Updated, StartOf(meeting), meeting.Content.NotAfter, LastTimeRunning }.Max();

    private async Task EndReminderAsync(string name)
    {
        if (await this.GetReminder(name) is { } reminder)
        {
            await this.UnregisterReminder(reminder);
        }
    }

    /// <summary>Sees to it that whoever is to be reminded next is; before the link is stored, so that none is forgotten.</summary>
    private async Task ScheduleAsync(StoredMeeting meeting, ImmutableArray<StoredLink> links)
    {
        if (links.All(link => link.Content.User is null))
        {
            return;
        }

        var now = time.GetUtcNow();
        if (links.Select(link => DueAt(meeting, link, now)).Min() is { } due)
        {
            await this.RegisterOrUpdateReminder(Remind, due > now ? due - now : TimeSpan.Zero, BetweenTries);
        }
        else
        {
            await EndReminderAsync(Remind);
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
            await EndReminderAsync(Remind);
            return;
        }

        var now = time.GetUtcNow();
        foreach (var link in _links.Where(link => DueAt(meeting, link, now) <= now))
        {
            var item = $"the reminder of link {link.Number} of meeting {new Masked(Id)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => SendReminderAsync(meeting, link, now));
            await ReplaceAsync(link with { IsReminded = true });
        }

        await ScheduleAsync(meeting, _links);
    }

    private async Task SendReminderAsync(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        // The id is stable, so a retry sends no duplicate, and secret, because it gives access to the link.
        var id =
            "meeting-"
            + await secrets.DeriveAsync($"reminder-{link.Number}-{link.Created.UtcTicks}", Id, CancellationToken.None);
        var command = new SendMessage(
            [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))],
            await ContentAsync(meeting, link, now),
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
            var item = $"the invitation of link {link.Number} of meeting {new Masked(Id)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, () => NotifyAsync(meeting, link));
        }
    }

    /// <summary>When the user of a link is to be reminded; null when he is not, or not any more.</summary>
    private DateTimeOffset? DueAt(StoredMeeting meeting, StoredLink link, DateTimeOffset now) =>
        link is { IsReminded: false, Revoked: null, Content.User: not null }
        && _options.RemindBefore > TimeSpan.Zero
        && StartOf(meeting, link) is { } start
        && start > now
            ? start - _options.RemindBefore
            : null;

    private DateTimeOffset? StartOf(StoredMeeting meeting, StoredLink? link = null) =>
        new[]
        {
            MeetingPlan.Of(meeting.Content.Metadata, organisation.Value.Zone).Start ?? meeting.Content.NotBefore,
            link?.Content.NotBefore,
        }.Max();

    private async Task<NotificationContent> ContentAsync(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var start = StartOf(meeting, link)!.Value;
        var end =
            start
            + TimeSpan.FromMinutes(MeetingPlan.Of(meeting.Content.Metadata, organisation.Value.Zone).Minutes ?? 60);
        var (summary, body) = InvitationTexts.Reminder(
            meeting.Content.Name,
            start,
            link.Content.Locale,
            organisation.Value.Zone
        );
        var url = $"{link.Address ?? meeting.Address}/meeting/{Id:D}#link={await KeyOfAsync(link)}";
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
