namespace Actors.Meetings;

/// <summary>Adds and revokes a meeting's personal links, and invites their holders.</summary>
internal sealed class PersonalLinks(
    InvitationOutbox outbox,
    PushReminders pushReminders,
    MeetingIndexer indexer,
    SavedMeeting saved,
    HostAccounts hosts,
    IOptions<MeetingOptions> options,
    IOptions<PublicOptions> organisation,
    TimeProvider time
)
{
    /// <summary>
    /// The minimum time between two invitations for one link. A request that comes sooner is treated as a double click
    /// and sends no second email.
    /// </summary>
    private static readonly TimeSpan s_minInvitationInterval = TimeSpan.FromMinutes(1);

    public async Task<LinkOutcome> AddAsync(AddLink command)
    {
        if (saved.Meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        if (meeting.Closed is not null)
        {
            return new(LinkStatus.Closed);
        }

        await RevokeFormerHostsAsync();
        if (FindActiveLink(command.Content.Id) is { } existing)
        {
            if ((existing.Original ?? existing.Content) != command.Content)
            {
                return new(LinkStatus.NotUnique);
            }

            if (command.Invites && existing.Invited is null)
            {
                return await InviteAsync(meeting, existing, address: null);
            }

            await FinishChangeAsync(meeting);
            return new(LinkStatus.Done, await ToInfoAsync(existing));
        }

        if (await WasErasedAsync(command.Content))
        {
            return new(LinkStatus.NotUnique);
        }

        if (saved.Links.Count(link => link.Revoked is null) >= options.Value.MaxLinks)
        {
            return new(LinkStatus.Full);
        }

        var added = CreateLink(command, await hosts.FindHolderAsync(command));
        await pushReminders.ScheduleNextAsync(meeting, [.. saved.Links, added]);
        await StoreChangeAsync(meeting, added, PlanHostUpdates(meeting, [.. saved.Links, added]));
        return new(LinkStatus.Done, await ToInfoAsync(added));
    }

    /// <summary>Returns the meeting's next link, without storing it.</summary>
    public StoredLink CreateLink(AddLink command, string? account)
    {
        var now = time.GetUtcNow();
        return new StoredLink(
            saved.State.LastLink + 1,
            command.Content,
            now,
            FirstUsed: null,
            UsedBy: null,
            Revoked: null,
            command.Invites && command.Content.Email is not null ? now : null,
            Sequence: 0,
            command.Address,
            Mailed: 0,
            Joined: 0,
            IsReminded: false,
            Account: account
        );
    }

    /// <summary>Updates the existing links and adds a new one in one write, and then queues their emails.</summary>
    public async Task StoreChangeAsync(StoredMeeting meeting, StoredLink? added, Func<StoredLink, StoredLink> update)
    {
        // Revoked links are kept so that their holders see "revoked" instead of "unknown link". When the list is full,
        // drop the oldest revoked link.
        var isFull = added is not null && saved.Links.Length >= options.Value.MaxLinks;
        var dropped = isFull ? saved.Links.FirstOrDefault(old => old.Revoked is not null) : null;
        if (dropped is not null)
        {
            // The dropped link may hold the only record that its cancellation has not been queued yet.
            await outbox.SendAllPendingAsync(meeting);
        }

        var links = saved.Links.Where(link => link.Number != dropped?.Number).Select(update).ToList();
        if (added is not null)
        {
            await indexer.AddRecordsAsync([MeetingRecord.ForLink(saved.Id, added)]);
            links.Add(added);
        }

        await saved.StoreAsync(saved.State with { Links = links, LastLink = added?.Number ?? saved.State.LastLink });
        if (dropped is not null)
        {
            await indexer.UpdateRecordIndexAsync();
        }

        await FinishChangeAsync(meeting);
    }

    /// <summary>Runs the steps that follow a change to the links. A repeated request runs them again.</summary>
    public async Task FinishChangeAsync(StoredMeeting meeting)
    {
        await indexer.UpdateAppointmentAsync();
        await outbox.SendAllPendingAsync(meeting);
    }

    /// <summary>Returns the link with a pending updated invitation, unless its appointment is over.</summary>
    public StoredLink AnnounceIfAhead(StoredMeeting meeting, StoredLink link)
    {
        var now = time.GetUtcNow();
        var isOver = meeting.Closed is not null || meeting.GetEndTime(organisation.Value.Zone, link) <= now;
        return isOver || link.Revoked is not null || link.HasExpired(now) ? link : link.AnnounceChange(now);
    }

    public async Task<ImmutableArray<LinkInfo>?> ListAsync() =>
        saved.Meeting is null ? null : [.. await Task.WhenAll((await GetEffectiveLinksAsync()).Select(ToInfoAsync))];

    public async Task<LinkInfo?> FindAsync(string key) =>
        await saved.Keys.FindLinkAsync(saved.Links, key) is { } link
            ? await ToInfoAsync(await hosts.RevokeIfLeftAsync(link))
            : null;

    public async Task<LinkOutcome> RevokeAsync(string id, bool notifies = true)
    {
        if (saved.Meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        if (FindActiveLink(id) is not { } link)
        {
            // The link may already be revoked, with its cancellation email still pending.
            var alreadyRevoked = saved.Links.LastOrDefault(old => old.Content.Id == id);
            if (alreadyRevoked is null)
            {
                return new(LinkStatus.UnknownLink);
            }

            await FinishChangeAsync(meeting);
            return new(LinkStatus.Done, await ToInfoAsync(alreadyRevoked));
        }

        var now = time.GetUtcNow();
        var revoked = notifies ? link.Revoke(now) : link.RevokeSilently(now);
        await RevokeFormerHostsAsync();
        var updateHost = PlanHostUpdates(meeting, saved.GetLinksWithReplacement(revoked));
        await StoreChangeAsync(meeting, added: null, old => old.Number == link.Number ? revoked : updateHost(old));
        if (!notifies)
        {
            await outbox.RecallAsync(revoked);
        }

        return new(LinkStatus.Done, await ToInfoAsync(revoked));
    }

    public async Task<LinkOutcome> SendInvitationAsync(string id, string? address)
    {
        if (saved.Meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        await RevokeFormerHostsAsync();
        if (FindActiveLink(id) is not { } link)
        {
            return new(LinkStatus.UnknownLink);
        }

        if (meeting.Closed is not null)
        {
            return new(LinkStatus.Closed);
        }

        if (link.Content.Email is null)
        {
            return new(LinkStatus.NotInvitable);
        }

        if (!link.IsSpent() && time.GetUtcNow() - link.Invited < s_minInvitationInterval)
        {
            return await outbox.SendPendingAsync(meeting, link);
        }

        return await InviteAsync(meeting, link, address);
    }

    /// <summary>Revokes the links of staff who have left, so that invitations neither reach nor name them.</summary>
    public async Task RevokeFormerHostsAsync()
    {
        var links = await GetEffectiveLinksAsync();
        if (!links.SequenceEqual(saved.Links))
        {
            foreach (var ended in links.Except(saved.Links))
            {
                await outbox.RecallAsync(ended);
            }

            await saved.StoreAsync(saved.State with { Links = links });
            await indexer.UpdateAppointmentAsync();
        }
    }

    /// <summary>Returns a function that updates a host's invitation if the guests whom it names change.</summary>
    private Func<StoredLink, StoredLink> PlanHostUpdates(StoredMeeting meeting, List<StoredLink> next)
    {
        var before = ParticipantNames.ListGuestsForHost(meeting.Content, saved.Links);
        var hasChanged = before != ParticipantNames.ListGuestsForHost(meeting.Content, next);
        return link => hasChanged && link.Content.Role is MeetingRole.Agent ? AnnounceIfAhead(meeting, link) : link;
    }

    private async Task<List<StoredLink>> GetEffectiveLinksAsync()
    {
        var links = new List<StoredLink>();
        foreach (var link in saved.Links)
        {
            links.Add(await hosts.RevokeIfLeftAsync(link));
        }

        return links;
    }

    private async Task<LinkOutcome> InviteAsync(StoredMeeting meeting, StoredLink link, string? address)
    {
        var next = link.RenewIfSpent() with
        {
            Invited = time.GetUtcNow(),
            Sequence = link.Invited is null ? 0 : link.Sequence + 1,
            Address = address ?? link.Address,
            Rescheduled = null,
        };
        await saved.StoreLinkAsync(next);
        return await outbox.SendPendingAsync(meeting, next);
    }

    private StoredLink? FindActiveLink(string id) =>
        saved.Links.LastOrDefault(link => link.Content.Id == id && link.Revoked is null);

    private async Task<bool> WasErasedAsync(LinkDefinition link) =>
        saved.State.ErasedLinks is { } hashes && hashes.Contains(await saved.Keys.HashLinkAsync(link));

    private async Task<LinkInfo> ToInfoAsync(StoredLink link) => link.ToInfo(await saved.Keys.DeriveLinkKeyAsync(link));
}
