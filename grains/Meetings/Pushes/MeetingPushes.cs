using Actors.Notifications;

namespace Actors.Meetings;

/// <summary>Sends reminders, changes and cancellations to the portal users who hold personal links.</summary>
/// <remarks>
/// A push is sent only when it is due, and never scheduled. Its ID is derived from the link, so a retry sends no
/// duplicate, and a push that is no longer true can be found and withdrawn.
/// </remarks>
internal sealed class MeetingPushes(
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
    /// <summary>How many earlier changes of a link are checked for a push that still has to be withdrawn.</summary>
    private const int MaxEarlierChanges = 10;

    /// <summary>The longest that a push service stores a message.</summary>
    private static readonly TimeSpan s_maxTtl = TimeSpan.FromDays(28);

    /// <summary>Withdraws the pushes that are no longer true. Sends the due ones, and marks their links.</summary>
    public async Task<MeetingState> ReconcileAsync(Guid meetingId, MeetingState state)
    {
        var meeting = state.GetMeeting();
        foreach (var link in state.Links.Where(link => link.Content.User is not null))
        {
            await WithdrawOutdatedAsync(meetingId, meeting, link);
            var marked = await SendDueAsync(meetingId, meeting, link);
            if (marked != link)
            {
                state = state.WithLink(marked);
            }
        }

        return state;
    }

    /// <summary>Returns when the next reminder is due, or null if there is none to send.</summary>
    public DateTimeOffset? GetNextDueTime(MeetingState state)
    {
        var rules = GetRules(state.GetMeeting());
        return state.Links.Min(link => new[] { rules.FindDayBeforeTime(link), rules.FindStartingSoonTime(link) }.Min());
    }

    /// <summary>Deletes all pushes of these links. They contain the meeting's name and the link.</summary>
    public async Task DeleteAsync(Guid meetingId, IEnumerable<StoredLink> links)
    {
        List<string> ids = [];
        foreach (var link in links.Where(link => link.Content.User is not null))
        {
            ids.AddRange(await ListIdsAsync(new(meetingId, secrets), link, earlierChanges: int.MaxValue));
        }

        if (ids.Count > 0)
        {
            await messages.DeleteAsync([.. ids], CancellationToken.None);
        }
    }

    /// <summary>Lists the IDs of the pushes that a link may have had.</summary>
    private static async Task<List<string>> ListIdsAsync(MeetingKeys keys, StoredLink link, int earlierChanges)
    {
        List<string> ids = [];
        for (var move = Math.Max(0, link.Moves - earlierChanges); move <= link.Moves; move++)
        {
            ids.Add(await keys.DeriveStartingSoonIdAsync(link, move));
        }

        for (var notice = Math.Max(0, link.CountNotices() - earlierChanges); notice <= link.CountNotices(); notice++)
        {
            ids.Add(await keys.DeriveNoticeIdAsync(link, notice));
            ids.Add(await keys.DeriveDayBeforeIdAsync(link, notice));
        }

        return ids;
    }

    private static Task<string> DeriveCurrentIdAsync(MeetingKeys keys, StoredLink link, PushKind kind) =>
        kind switch
        {
            PushKind.StartingSoon => keys.DeriveStartingSoonIdAsync(link, link.Moves),
            PushKind.DayBefore => keys.DeriveDayBeforeIdAsync(link, link.CountNotices()),
            _ => keys.DeriveNoticeIdAsync(link, link.CountNotices()),
        };

    private PushRules GetRules(StoredMeeting meeting) =>
        new(meeting, organisation.Value.Zone, options.Value.RemindBefore, time.GetUtcNow());

    private async Task WithdrawOutdatedAsync(Guid meetingId, StoredMeeting meeting, StoredLink link)
    {
        var keys = new MeetingKeys(meetingId, secrets);
        var rules = GetRules(meeting);
        var outdated = await ListIdsAsync(keys, link, MaxEarlierChanges);
        if (rules.IsNoticeTrue(link))
        {
            outdated.Remove(await keys.DeriveNoticeIdAsync(link, link.CountNotices()));
        }

        if (rules.IsActive(link))
        {
            outdated.Remove(await DeriveCurrentIdAsync(keys, link, PushKind.DayBefore));
            outdated.Remove(await DeriveCurrentIdAsync(keys, link, PushKind.StartingSoon));
        }

        foreach (var id in outdated)
        {
            await WithdrawAsync(link.Content.User!, id);
        }
    }

    /// <summary>Removes a push from the user's list, and stops its waiting deliveries.</summary>
    private async Task WithdrawAsync(string user, string id)
    {
        // Most IDs were never used, so ask the table before activating a grain.
        if (
            await messages.ReadAsync(id, CancellationToken.None) is null
            || (await grains.GetMessageGrain(id).GetAsync())?.Content.ValidTo <= time.GetUtcNow()
        )
        {
            return;
        }

        var status = await grains.GetUserGrain(user).MarkNotificationAsync(id, NotificationMark.Forgotten);
        if (status is not NotificationStatus.Done)
        {
            // It has not reached the user's list yet.
            await messages.DeleteAsync([id], CancellationToken.None);
        }
    }

    /// <summary>Returns the link with marks for what came due.</summary>
    private async Task<StoredLink> SendDueAsync(Guid meetingId, StoredMeeting meeting, StoredLink link)
    {
        var now = time.GetUtcNow();
        var rules = GetRules(meeting);
        if (link.Notice is { IsSent: false } notice)
        {
            if (rules.WantsNotice(link))
            {
                await SendOrSkipAsync(meetingId, meeting, link, notice.Kind);
            }

            link = link with { Notice = notice with { IsSent = true } };
        }

        // After an outage both reminders can be due. This one then replaces that of the day before.
        if (rules.FindStartingSoonTime(link) <= now)
        {
            await SendOrSkipAsync(meetingId, meeting, link, PushKind.StartingSoon);
            link = link with { IsReminded = true };
        }

        if (rules.FindDayBeforeTime(link) <= now)
        {
            if (EmailRules.WantsReminder(link))
            {
                await SendOrSkipAsync(meetingId, meeting, link, PushKind.DayBefore);
            }

            link = link with { RemindedNotice = link.CountNotices() };
        }

        return link;
    }

    /// <summary>A bad push is skipped, so that it does not block the others.</summary>
    private async Task SendOrSkipAsync(Guid meetingId, StoredMeeting meeting, StoredLink link, PushKind kind)
    {
        var item = $"a push for link {link.Number} of meeting {new MaskedUuid(meetingId)}";
        await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, async () =>
        {
            var id = await DeriveCurrentIdAsync(new(meetingId, secrets), link, kind);
            var command = new SendMessage(
                [.. SHA256.HashData(Encoding.UTF8.GetBytes(id))],
                await CreateContentAsync(meetingId, meeting, link, kind),
                link.Content.User,
                Users: [],
                Group: null
            );
            await grains.GetMessageGrain(id).SendAsync(command);
        });
    }

    private async Task<NotificationContent> CreateContentAsync(
        Guid meetingId,
        StoredMeeting meeting,
        StoredLink link,
        PushKind kind
    )
    {
        var keys = new MeetingKeys(meetingId, secrets);
        var rules = GetRules(meeting);
        var texts = new InvitationTexts(
            organisations.Current.ChooseLanguage(link.Content.Locale),
            organisation.Value.Zone
        );
        var (summary, body) = texts.GetPush(kind, meeting.Content.Name, rules.FindShownStart(link, kind));
        var site = link.GetSite(meeting, organisations.Current);
        var language = GuestLanguage.Find(link.Content, organisations.Current);
        var url = site + GuestLanguage.GetLobbyPath(meetingId, await keys.DeriveLinkKeyAsync(link), language);
        var expiry = rules.GetExpiry(link, kind);
        return new NotificationContent(
            "meetings",
            summary,
            body,
            url,
            Icon: null,
            Image: null,
            link.Content.Locale,
            Actions: [],
            (int)Math.Clamp((expiry - time.GetUtcNow()).TotalSeconds, 0, s_maxTtl.TotalSeconds),
            rules.IsUrgent(link, kind) ? Urgency.High : Urgency.Normal,
            await keys.DerivePushTopicAsync(link),
            ValidFrom: null,
            expiry
        );
    }
}
