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

    /// <summary>Deletes the reminders that are no longer true, sends the due ones, and marks those in the state.</summary>
    public async Task<MeetingState> ReconcileAsync(Guid meetingId, MeetingState state)
    {
        await DeleteAsync(meetingId, state.Links, includesCurrent: link => link.Revoked is not null);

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
    public Task DeleteAsync(Guid meetingId, IEnumerable<StoredLink> links) =>
        DeleteAsync(meetingId, links, includesCurrent: _ => true);

    /// <summary>Deletes the reminders that name an earlier start, and for some links also the current one.</summary>
    private async Task DeleteAsync(
        Guid meetingId,
        IEnumerable<StoredLink> links,
        Func<StoredLink, bool> includesCurrent
    )
    {
        var keys = new MeetingKeys(meetingId, secrets);
        List<string> ids = [];
        foreach (var link in links.Where(link => link.Content.User is not null))
        {
            var lastMove = includesCurrent(link) ? link.Moves : link.Moves - 1;
            for (var move = Math.Max(0, link.Moves - MaxEarlierStarts); move <= lastMove; move++)
            {
                ids.Add(await keys.DerivePushReminderIdAsync(link with { Moves = move }));
            }
        }

        if (ids.Count > 0)
        {
            await messages.DeleteAsync([.. ids], CancellationToken.None);
        }
    }

    private DateTimeOffset? GetDueTime(StoredMeeting meeting, StoredLink link, DateTimeOffset now)
    {
        var isPending = link is { IsReminded: false, Revoked: null, Content.User: not null } && !link.HasExpired(now);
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
