namespace Actors.Meetings;

/// <summary>Moves the pending emails of a meeting's links to the mail queue.</summary>
/// <remarks>
/// An email is first saved as pending in its link, and then added to the mail queue. After a crash between the two
/// steps, a retry or the next Orleans reminder queues it. The mail queue ignores duplicates.
/// </remarks>
internal sealed class InvitationOutbox(
    SavedMeeting saved,
    InvitationSender invitations,
    WaitingInvitations waiting,
    OrganisationProvider organisations,
    SkippedItemTracker skipped
)
{
    /// <summary>Queues the link's pending invitation or cancellation, if any, and returns the link.</summary>
    public async Task<LinkOutcome> SendPendingAsync(StoredMeeting meeting, StoredLink link)
    {
        if (link.HasToNotify)
        {
            await EnqueueInvitationAsync(meeting, link);
            await saved.StoreLinkAsync(link with { Mailed = link.Sequence + 1 });
        }

        return new(LinkStatus.Done, link.ToInfo(await saved.Keys.DeriveLinkKeyAsync(link)));
    }

    /// <summary>Queues all pending emails, and records that in one write however many links there are.</summary>
    public async Task SendAllPendingAsync(StoredMeeting meeting)
    {
        var queued = new HashSet<int>();
        foreach (var link in saved.Links.Where(link => link.HasToNotify))
        {
            var item = $"the invitation of link {link.Number} of meeting {new MaskedUuid(saved.Id)}";
            await skipped.RunOrSkipAsync(nameof(MeetingGrain), item, async () =>
            {
                await EnqueueInvitationAsync(meeting, link);
                queued.Add(link.Number);
            });
        }

        if (queued.Count > 0)
        {
            var links = saved.Links.Select(link =>
                queued.Contains(link.Number) ? link with { Mailed = link.Sequence + 1 } : link
            );
            await saved.StoreAsync(saved.State with { Links = [.. links] });
        }
    }

    /// <summary>Takes back the waiting emails of a link that has been revoked without a cancellation.</summary>
    public Task RecallAsync(StoredLink link) => waiting.RecallDuringOutageAsync(link, link.Sequence + 1);

    /// <summary>Takes back the hosts' waiting invitations, which name guests, and makes new ones pending.</summary>
    public async Task RecallHostInvitationsAsync()
    {
        foreach (var host in saved.Links.Where(link => link.Content.Role is MeetingRole.Agent))
        {
            // The latest email of a revoked link may be its cancellation, which names no guest.
            var emails = await waiting.FindAsync(host, host.Revoked is null ? host.Sequence + 1 : host.Sequence);
            if (emails.Ids.Count > 0 && host.Revoked is null)
            {
                var rescheduled = emails.IncludesFirst ? null : host.Rescheduled;
                await saved.StoreLinkAsync(host with { Sequence = host.Sequence + 1, Rescheduled = rescheduled });
            }

            await waiting.RecallAsync(emails);
        }
    }

    private async Task EnqueueInvitationAsync(StoredMeeting meeting, StoredLink link)
    {
        // A cancellation is sent even if the invitation is recalled, because a failed attempt may have delivered that.
        var recalled = await waiting.RecallDuringOutageAsync(link, link.Sequence);
        var site = link.GetSite(meeting, organisations.Current);
        var url = $"{meeting.Content.GetUrl(site, saved.Id)}join/link/{await saved.Keys.DeriveLinkKeyAsync(link)}/";
        var invitesHost = link is { Content.Role: MeetingRole.Agent, Revoked: null };
        var invitation = new Invitation(
            saved.Id,
            link.Number,
            link.Sequence,
            link.Revoked is not null,
            meeting.Content,
            link.Content,
            link.Created,
            link.Revoked ?? link.Rescheduled ?? link.Invited!.Value,
            url,
            IsUpdate: link.Rescheduled is not null && !recalled.IncludesFirst,
            IsOneOfMany: saved.Links.Count(other => other.HasToNotify && other.Content.Role == link.Content.Role) > 1,
            HostNames: ParticipantNames.ListHostsFor(link, meeting.Content, saved.Links),
            IsRenewed: link.Renewals > 0,
            GuestNames: invitesHost ? ParticipantNames.ListGuestsForHost(meeting.Content, saved.Links) : ""
        );
        await invitations.EnqueueAsync(invitation, CancellationToken.None);
    }
}
