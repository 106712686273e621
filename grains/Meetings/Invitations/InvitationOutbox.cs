namespace Actors.Meetings;

/// <summary>Moves the pending emails of a meeting's links to the mail queue.</summary>
/// <remarks>
/// An email is first saved as pending in its link, and then added to the mail queue. After a crash between the two
/// steps, a retry or the next Orleans reminder queues it. The mail queue ignores duplicates.
/// </remarks>
internal sealed class InvitationOutbox(
    MeetingSecrets secrets,
    InvitationSender invitations,
    WaitingInvitations waiting,
    OrganisationProvider organisations,
    SkippedItemTracker skipped,
    IOptions<PublicOptions> options,
    TimeProvider time
)
{
    /// <summary>Queues all pending emails, and marks them in the state. A bad one is skipped.</summary>
    public async Task<MeetingState> QueuePendingAsync(Guid meetingId, MeetingState state)
    {
        var queued = new HashSet<int>();
        foreach (var link in state.Links.Where(link => link.HasToNotify))
        {
            var item = $"the invitation of link {link.Number} of meeting {new MaskedUuid(meetingId)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, async () =>
            {
                await invitations.EnqueueAsync(await DescribeAsync(meetingId, state, link), CancellationToken.None);
                queued.Add(link.Number);
            });
        }

        return queued.Count == 0
            ? state
            : state.WithEachLink(link => queued.Contains(link.Number) ? link.MarkMailed() : link);
    }

    /// <summary>Queues the reminders that are due, and marks them in the state. A bad one is skipped.</summary>
    public async Task<MeetingState> QueueDueRemindersAsync(Guid meetingId, MeetingState state)
    {
        var meeting = state.GetMeeting();
        var now = time.GetUtcNow();
        foreach (var link in state.Links.Where(link => GetReminderTime(meeting, link, now) <= now))
        {
            if (EmailRules.WantsReminder(link))
            {
                var item = $"the reminder email of link {link.Number} of meeting {new MaskedUuid(meetingId)}";
                var reminder = await DescribeAsync(meetingId, state, link) with { IsReminder = true, IsUpdate = false };
                await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, async () =>
                    await invitations.EnqueueAsync(reminder, CancellationToken.None)
                );
            }

            state = state.WithLink(link with { RemindedSequence = link.Sequence });
        }

        return state;
    }

    /// <summary>Returns when the next reminder is due, or null if there is none to send.</summary>
    public DateTimeOffset? GetNextReminderTime(MeetingState state) =>
        state.Links.Min(link => GetReminderTime(state.GetMeeting(), link, time.GetUtcNow()));

    private DateTimeOffset? GetReminderTime(StoredMeeting meeting, StoredLink link, DateTimeOffset now) =>
        link.RemindedSequence == link.Sequence
            ? null
            : EmailRules.FindReminderTime(meeting, link, options.Value.Zone, now);

    /// <summary>Returns the data of a link's latest invitation or cancellation.</summary>
    private async Task<Invitation> DescribeAsync(Guid meetingId, MeetingState state, StoredLink link)
    {
        // The earlier emails that are still waiting will be recalled, so this one may be the first to arrive.
        var earlier = await waiting.FindAsync(meetingId, link, link.Sequence);
        var meeting = state.GetMeeting();
        var key = await new MeetingKeys(meetingId, secrets).DeriveLinkKeyAsync(link);
        var site = link.GetSite(meeting, organisations.Current);
        var url = $"{meeting.Content.GetUrl(site, meetingId)}join/link/{key}/";
        var isCancelled = link.Revoked is not null;

        // A cancellation names no guest to a host whom the invitation has never reached.
        var namesGuests = link.Content.Role is MeetingRole.Agent && !(isCancelled && earlier.IncludesFirst);
        var isFormerHost = isCancelled && link.Content.Role is MeetingRole.Agent && meeting.Closed is null;
        var hosts = ParticipantNames.ListHostsFor(link, meeting.Content, state.Links);
        var canDecline = DeclineRules.CanAnswer(meeting, link, options.Value.Zone, time.GetUtcNow());
        var language = GuestLanguage.Find(link.Content, organisations.Current);
        return new Invitation(
            meetingId,
            link.Number,
            link.GetCalendarId(),
            link.Sequence,
            isCancelled,
            meeting.Content,
            link.Content,
            link.Created,
            link.Revoked ?? link.Rescheduled ?? link.Invited!.Value,
            url,
            IsUpdate: link.Rescheduled is not null && !earlier.IncludesFirst,
            IsOneOfMany: state.Links.Count(other => other.HasToNotify && other.Content.Role == link.Content.Role) > 1,
            HostNames: isCancelled ? "" : hosts,
            IsRenewed: link.Renewals > 0,
            GuestNames: namesGuests
                ? ParticipantNames.ListGuestsForHost(meeting.Content, state.Links, link.Revoked)
                : ""
        )
        {
            RemainingHosts = isFormerHost ? hosts : "",
            WasMoved = link.Moves > 0,
            DeclineUrl = canDecline ? site + GuestLanguage.GetDeclinePath(meetingId, key, language) : null,
            CancellationReason = link.Revoked == meeting.Closed ? meeting.CancellationReason : null,
        };
    }
}
