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
    SkippedItemTracker skipped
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
                await QueueAsync(meetingId, state, link);
                queued.Add(link.Number);
            });
        }

        return queued.Count == 0
            ? state
            : state.WithEachLink(link => queued.Contains(link.Number) ? link.MarkMailed() : link);
    }

    /// <summary>Queues a link's pending invitation or cancellation.</summary>
    private async Task QueueAsync(Guid meetingId, MeetingState state, StoredLink link)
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
        var invitation = new Invitation(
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
            HostNames: isCancelled ? "" : ParticipantNames.ListHostsFor(link, meeting.Content, state.Links),
            IsRenewed: link.Renewals > 0,
            GuestNames: namesGuests
                ? ParticipantNames.ListGuestsForHost(meeting.Content, state.Links, link.Revoked)
                : ""
        );
        await invitations.EnqueueAsync(invitation, CancellationToken.None);
    }
}
