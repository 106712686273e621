namespace Actors.Meetings;

/// <summary>
/// Links of one person each, and telling people of them by mail. That somebody has to be told is stored first; it is done by the same
/// request, or, when this process ends in between, by its repetition or the next reminder. The queue takes each mail once.
/// </summary>
internal sealed partial class MeetingGrain
{
    /// <summary>So long the browser that a link led in may be led in again: its network may have lost the first answer.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromMinutes(2);

    /// <summary>Who asks again that soon has lost the answer, or pressed twice.</summary>
    private static readonly TimeSpan BetweenInvitations = TimeSpan.FromMinutes(1);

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

        if (Find(command.Content.Id) is { } present)
        {
            return present.Content != command.Content ? new(LinkStatus.NotUnique)
                : command.Invites && present.Invited is null ? await InviteAsync(meeting, present, command.Address)
                : await NotifyAsync(meeting, present);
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
        await ScheduleAsync(meeting, [.. _links, link]);
        // revoked ones are kept to say so, while there is room
        var kept =
            _links.Length < _options.MaxLinks ? _links : _links.Remove(_links.First(old => old.Revoked is not null));
        await StoreAsync(state.State with { Links = [.. kept, link], LastLink = link.Number });
        return await NotifyAsync(meeting, link);
    }

    public async Task<ImmutableArray<LinkInfo>?> GetLinksAsync() =>
        _meeting is null ? null : [.. await Task.WhenAll(_links.Select(DescribeAsync))];

    public async Task<LinkOutcome> RevokeLinkAsync(string id)
    {
        if (_meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        if (Find(id) is not { } link)
        {
            // revoked before
            return _links.LastOrDefault(old => old.Content.Id == id) is { } gone
                ? await NotifyAsync(meeting, gone)
                : new(LinkStatus.UnknownLink);
        }

        var revoked = link.RevokedAt(time.GetUtcNow());
        await ReplaceAsync(revoked);
        return await NotifyAsync(meeting, revoked);
    }

    public async Task<LinkOutcome> InviteAsync(string id, string address)
    {
        if (_meeting is not { } meeting)
        {
            return new(LinkStatus.UnknownMeeting);
        }

        return Find(id) is not { } link ? new(LinkStatus.UnknownLink)
            : meeting.Closed is not null ? new(LinkStatus.Closed)
            : link.Content.Email is null ? new(LinkStatus.NotInvitable)
            : time.GetUtcNow() - link.Invited < BetweenInvitations ? await NotifyAsync(meeting, link)
            : await InviteAsync(meeting, link, address);
    }

    public async Task<LinkJoinOutcome> JoinByLinkAsync(JoinByLink command)
    {
        if (_meeting is not { } meeting || await FindByKeyAsync(command.Key) is not { } link)
        {
            return new(new(MeetingStatus.Unknown), Link: null);
        }

        var info = await DescribeAsync(link);
        return new(await JoinAsync(meeting, link, command), info);
    }

    public async Task<LinkInfo?> FindLinkAsync(string key) =>
        await FindByKeyAsync(key) is { } link ? await DescribeAsync(link) : null;

    private async Task<JoinOutcome> JoinAsync(StoredMeeting meeting, StoredLink link, JoinByLink command)
    {
        if (link.Revoked is not null)
        {
            return new(MeetingStatus.Revoked);
        }

        var now = time.GetUtcNow();
        var isAgain =
            link.FirstUsed is { } first
            && link.UsedBy is { } browser
            && browser == command.Visitor
            && now - first <= Grace;
        if (link.Content.IsSingle && link.FirstUsed is not null && !isAgain)
        {
            return new(MeetingStatus.Used);
        }

        if (CheckWindow(meeting, link.Content.Role, link.Content) is { } closed)
        {
            return closed;
        }

        if (link.Content.IsSingle && !command.Confirms)
        {
            return new(MeetingStatus.NeedsConfirmation);
        }

        var join = new JoinMeeting(link.Content.Role, command.Key, link.Content.Name);
        var userId = await secrets.DeriveAsync($"link-user-{link.Number}", Id, CancellationToken.None);
        // used up with the same write that lets him in: not before there is a conference, and not after he is there
        var used = link with
        {
            FirstUsed = link.FirstUsed ?? now,
            UsedBy = link.Content.IsSingle ? command.Visitor : null,
            Joined = link.Joined + 1,
        };
        return await EnterAsync(meeting, join, userId, used);
    }

    private async Task<LinkOutcome> InviteAsync(StoredMeeting meeting, StoredLink link, string address)
    {
        var next = link with
        {
            Invited = time.GetUtcNow(),
            Sequence = link.Invited is null ? 0 : link.Sequence + 1,
            Address = address,
        };
        await ReplaceAsync(next);
        return await NotifyAsync(meeting, next);
    }

    /// <summary>Puts into the mail what is not known to be there.</summary>
    private async Task<LinkOutcome> NotifyAsync(StoredMeeting meeting, StoredLink link)
    {
        if (link.HasToNotify)
        {
            var url = $"{meeting.Content.UrlAt(link.Address!, Id)}join/link/{await KeyOfAsync(link)}/";
            await invitations.SendAsync(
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
            await ReplaceAsync(link with { Mailed = link.Sequence + 1 });
        }

        return new(LinkStatus.Done, await DescribeAsync(link));
    }

    private Task ReplaceAsync(StoredLink link) => StoreAsync(state.State with { Links = With(link) });

    private List<StoredLink> With(StoredLink link) =>
        [.. state.State.Links.Select(known => known.Number == link.Number ? link : known)];

    private StoredLink? Find(string id) => _links.LastOrDefault(link => link.Content.Id == id && link.Revoked is null);

    private async Task<StoredLink?> FindByKeyAsync(string key)
    {
        var isNumber = int.TryParse(key.Split('-')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        var link = isNumber ? _links.FirstOrDefault(link => link.Number == number) : null;
        // computed also where there is none: how long it takes tells nothing
        var right = await KeyOfAsync(number, link?.Created ?? default);
        return CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(right), Encoding.UTF8.GetBytes(key))
            ? link
            : null;
    }

    private Task<string> KeyOfAsync(StoredLink link) => KeyOfAsync(link.Number, link.Created);

    /// <summary>With the time, so that a meeting that was forgotten and made again has other links.</summary>
    private async Task<string> KeyOfAsync(int number, DateTimeOffset created)
    {
        var purpose = $"link-{number}-{created.UtcTicks}";
        return $"{number}-{await secrets.DeriveAsync(purpose, Id, CancellationToken.None)}";
    }

    private async Task<LinkInfo> DescribeAsync(StoredLink link) =>
        new(
            link.Content,
            await KeyOfAsync(link),
            link.Created,
            link.FirstUsed,
            link.Revoked,
            link.Invited,
            link.Joined
        );
}
