namespace Actors.Meetings;

/// <summary>Adds and revokes a meeting's personal links, and invites their holders.</summary>
internal sealed class PersonalLinks(
    InvitationOutbox outbox,
    PushReminders pushReminders,
    MeetingIndexer indexer,
    SavedMeeting saved,
    HostAccounts hosts,
    IOptions<MeetingOptions> options,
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

            return await outbox.SendPendingAsync(meeting, existing);
        }

        if (await WasErasedAsync(command.Content))
        {
            return new(LinkStatus.NotUnique);
        }

        if (saved.Links.Count(link => link.Revoked is null) >= options.Value.MaxLinks)
        {
            return new(LinkStatus.Full);
        }

        var now = time.GetUtcNow();
        var link = new StoredLink(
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
            Account: await hosts.FindHolderAsync(command)
        );
        await pushReminders.ScheduleNextAsync(meeting, [.. saved.Links, link]);

        // Revoked links are kept so that their holders see "revoked" instead of "unknown link". When the list is full,
        // drop the oldest revoked link.
        var dropsLink = saved.Links.Length >= options.Value.MaxLinks;
        if (dropsLink)
        {
            // The dropped link may hold the only record that its cancellation has not been queued yet.
            await outbox.SendAllPendingAsync(meeting);
        }

        var kept = dropsLink ? saved.Links.Remove(saved.Links.First(old => old.Revoked is not null)) : saved.Links;
        await indexer.AddRecordsAsync([MeetingRecord.ForLink(saved.Id, link)]);
        await saved.StoreAsync(saved.State with { Links = [.. kept, link], LastLink = link.Number });
        if (dropsLink)
        {
            await indexer.UpdateRecordIndexAsync();
        }

        return await outbox.SendPendingAsync(meeting, link);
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

            return await outbox.SendPendingAsync(meeting, alreadyRevoked);
        }

        var now = time.GetUtcNow();
        var revoked = notifies ? link.Revoke(now) : link.RevokeSilently(now);
        await saved.StoreLinkAsync(revoked);
        return await outbox.SendPendingAsync(meeting, revoked);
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
            await saved.StoreAsync(saved.State with { Links = links });
        }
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
