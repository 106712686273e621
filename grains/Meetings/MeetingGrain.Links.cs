namespace Actors.Meetings;

// Manages personal links and their invitations. The stored links act as an outbox: an email is first saved as pending,
// and then added to the mail queue. After a crash between the two steps, a retry or the next Orleans reminder queues
// it. The mail queue ignores duplicates.
internal sealed partial class MeetingGrain
{
    /// <summary>How long the same browser can reuse a single-use link, in case the first response was lost.</summary>
    private static readonly TimeSpan s_rejoinGracePeriod = TimeSpan.FromMinutes(2);

    /// <summary>
    /// The minimum time between two invitations for one link. A request that comes sooner is treated as a double click
    /// and sends no second email.
    /// </summary>
    private static readonly TimeSpan s_minInvitationInterval = TimeSpan.FromMinutes(1);

    private ImmutableArray<StoredLink> _links = [];

    public async Task<LinkOutcome> AddLinkAsync(AddLink command)
    {
        if (_meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        if (meeting.Closed is not null)
        {
            return new(LinkStatus.Closed);
        }

        if (FindActiveLink(command.Content.Id) is { } existing)
        {
            if (existing.Content != command.Content)
            {
                return new(LinkStatus.NotUnique);
            }

            if (command.Invites && existing.Invited is null)
            {
                return await InviteAsync(meeting, existing, command.Address);
            }

            return await SendPendingInvitationAsync(meeting, existing);
        }

        if (await WasErasedAsync(command.Content))
        {
            return new(LinkStatus.NotUnique);
        }

        if (_links.Count(link => link.Revoked is null) >= _options.MaxLinks)
        {
            return new(LinkStatus.Full);
        }

        var now = time.GetUtcNow();
        var link = new StoredLink(
            state.State.LastLink + 1,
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
            IsReminded: false
        );
        await ScheduleNextPushReminderAsync(meeting, [.. _links, link]);

        // Revoked links are kept so that their holders see "revoked" instead of "unknown link". When the list is full,
        // drop the oldest revoked link.
        var kept =
            _links.Length < _options.MaxLinks ? _links : _links.Remove(_links.First(old => old.Revoked is not null));
        var dropsLink = kept.Length < _links.Length;
        await records.AddAsync([MeetingRecord.ForLink(Id, link)], CancellationToken.None);
        await StoreAsync(state.State with { Links = [.. kept, link], LastLink = link.Number });
        if (dropsLink)
        {
            await UpdateRecordIndexAsync();
        }

        return await SendPendingInvitationAsync(meeting, link);
    }

    public async Task<ImmutableArray<LinkInfo>?> GetLinksAsync() =>
        _meeting is null ? null : [.. await Task.WhenAll(_links.Select(ToInfoAsync))];

    public async Task<LinkOutcome> RevokeLinkAsync(string id)
    {
        if (_meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        if (FindActiveLink(id) is not { } link)
        {
            // The link may already be revoked, with its cancellation email still pending.
            var alreadyRevoked = _links.LastOrDefault(old => old.Content.Id == id);
            if (alreadyRevoked is null)
            {
                return new(LinkStatus.UnknownLink);
            }

            return await SendPendingInvitationAsync(meeting, alreadyRevoked);
        }

        var revoked = link.Revoke(time.GetUtcNow());
        await StoreLinkAsync(revoked);
        return await SendPendingInvitationAsync(meeting, revoked);
    }

    public async Task<LinkOutcome> SendInvitationAsync(string id, string address)
    {
        if (_meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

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

        if (time.GetUtcNow() - link.Invited < s_minInvitationInterval)
        {
            return await SendPendingInvitationAsync(meeting, link);
        }

        return await InviteAsync(meeting, link, address);
    }

    public async Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command)
    {
        if (_meeting is not { } meeting || await FindLinkByKeyAsync(command.Key) is not { } link)
        {
            return new(new(MeetingStatus.Unknown), Link: null);
        }

        var info = await ToInfoAsync(link);
        return new(await JoinAsync(meeting, link, command), info);
    }

    public async Task<LinkInfo?> FindLinkAsync(string key) =>
        await FindLinkByKeyAsync(key) is { } link ? await ToInfoAsync(link) : null;

    private async Task<JoinOutcome> JoinAsync(StoredMeeting meeting, StoredLink link, JoinByLink command)
    {
        if (link.Revoked is not null)
        {
            return new(MeetingStatus.Revoked);
        }

        var now = time.GetUtcNow();
        var isRejoin =
            link.FirstUsed is { } first
            && link.UsedBy is { } browser
            && browser == command.Visitor
            && now - first <= s_rejoinGracePeriod;
        if (link.Content.IsSingle && link.FirstUsed is not null && !isRejoin)
        {
            return new(MeetingStatus.Used);
        }

        if (RejectIfOutsideJoinWindow(meeting, link.Content.Role, link.Content) is { } rejection)
        {
            return rejection;
        }

        if (link.Content.IsSingle && !command.Confirms)
        {
            return new(MeetingStatus.NeedsConfirmation);
        }

        var join = new JoinMeeting(link.Content.Role, command.Key, link.Content.Name);
        var userId = await secrets.DeriveAsync($"link-user-{link.Number}", Id, CancellationToken.None);

        // CreateJoinUrlAsync saves this updated link only after the conference exists. A BigBlueButton failure therefore does
        // not use up a single-use link.
        var used = link with
        {
            FirstUsed = link.FirstUsed ?? now,
            UsedBy = link.Content.IsSingle ? command.Visitor : null,
            Joined = link.Joined + 1,
        };
        return await CreateJoinUrlAsync(meeting, join, userId, used);
    }

    private async Task<LinkOutcome> InviteAsync(StoredMeeting meeting, StoredLink link, string address)
    {
        var next = link with
        {
            Invited = time.GetUtcNow(),
            Sequence = link.Invited is null ? 0 : link.Sequence + 1,
            Address = address,
        };
        await StoreLinkAsync(next);
        return await SendPendingInvitationAsync(meeting, next);
    }

    /// <summary>Queues the link's pending invitation or cancellation, if any, and returns the link.</summary>
    private async Task<LinkOutcome> SendPendingInvitationAsync(StoredMeeting meeting, StoredLink link)
    {
        if (link.HasToNotify)
        {
            var url = $"{meeting.Content.GetUrl(link.Address!, Id)}join/link/{await DeriveLinkKeyAsync(link)}/";
            await invitations.EnqueueAsync(
                new Invitation(
                    Id,
                    link.Number,
                    link.Sequence,
                    link.Revoked is not null,
                    meeting.Content,
                    link.Content,
                    link.Created,
                    link.Revoked ?? link.Invited!.Value,
                    url
                ),
                CancellationToken.None
            );
            await StoreLinkAsync(link with { Mailed = link.Sequence + 1 });
        }

        return new(LinkStatus.Done, await ToInfoAsync(link));
    }

    private Task StoreLinkAsync(StoredLink link) =>
        StoreAsync(state.State with { Links = GetLinksWithReplacement(link) });

    private List<StoredLink> GetLinksWithReplacement(StoredLink link) =>
        [.. state.State.Links.Select(known => known.Number == link.Number ? link : known)];

    private StoredLink? FindActiveLink(string id) =>
        _links.LastOrDefault(link => link.Content.Id == id && link.Revoked is null);

    private async Task<StoredLink?> FindLinkByKeyAsync(string key)
    {
        var isNumber = int.TryParse(key.Split('-')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        var link = isNumber ? _links.FirstOrDefault(link => link.Number == number) : null;

        // Derive a key even if the link does not exist, so that timing does not reveal which links exist.
        var expected = await DeriveLinkKeyAsync(number, link?.Created ?? default);
        return CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(key))
            ? link
            : null;
    }

    private Task<string> DeriveLinkKeyAsync(StoredLink link) => DeriveLinkKeyAsync(link.Number, link.Created);

    /// <summary>
    /// Derives the secret key in a link's URL. A meeting that is deleted and recreated reuses its link numbers. The key
    /// therefore also depends on the link's creation time, so that old URLs stay invalid.
    /// </summary>
    private async Task<string> DeriveLinkKeyAsync(int number, DateTimeOffset created)
    {
        var purpose = $"link-{number}-{created.UtcTicks}";
        return $"{number}-{await secrets.DeriveAsync(purpose, Id, CancellationToken.None)}";
    }

    private async Task<LinkInfo> ToInfoAsync(StoredLink link) =>
        new(
            link.Content,
            await DeriveLinkKeyAsync(link),
            link.Created,
            link.FirstUsed,
            link.Revoked,
            link.Invited,
            link.Joined
        );
}
