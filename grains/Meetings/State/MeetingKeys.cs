namespace Actors.Meetings;

/// <summary>Derives and checks the keys, passwords and opaque IDs of one meeting.</summary>
internal sealed class MeetingKeys(Guid meetingId, MeetingSecrets secrets)
{
    /// <summary>How many replaced keys of a link are reported as used. Older ones are unknown.</summary>
    private const int MaxReplacedKeys = 10;

    /// <summary>The same for the link that agents share, which every change of hosts replaces.</summary>
    private const int MaxReplacedAgentKeys = 100;

    /// <summary>Derives the current key of the link that all participants with this role share.</summary>
    public ValueTask<string> DeriveJoinKeyAsync(MeetingState state, MeetingRole role) =>
        role is MeetingRole.Agent ? DeriveAgentKeyAsync(state.HostLinkRenewals) : DeriveAsync("join-user");

    public async Task<bool> IsJoinKeyAsync(MeetingState state, MeetingRole role, string key) =>
        SecretText.AreEqual(await DeriveJoinKeyAsync(state, role), key);

    /// <summary>Returns whether the shared link for agents had this key before a change of hosts.</summary>
    public async Task<bool> IsReplacedAgentKeyAsync(MeetingState state, string key)
    {
        var oldest = Math.Max(0, state.HostLinkRenewals - MaxReplacedAgentKeys);
        for (var renewals = oldest; renewals < state.HostLinkRenewals; renewals++)
        {
            if (SecretText.AreEqual(await DeriveAgentKeyAsync(renewals), key))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the role of the shared link that has this key, or null.</summary>
    public async Task<MeetingRole?> FindSharedRoleAsync(MeetingState state, string key)
    {
        if (await IsJoinKeyAsync(state, MeetingRole.Agent, key))
        {
            return MeetingRole.Agent;
        }

        return await IsJoinKeyAsync(state, MeetingRole.User, key) ? MeetingRole.User : null;
    }

    public ValueTask<string> DerivePasswordAsync(MeetingRole role) =>
        DeriveAsync(role is MeetingRole.Agent ? "password-moderator" : "password-attendee");

    /// <summary>Derives the token in the URL that BigBlueButton calls when the conference ends.</summary>
    public ValueTask<string> DeriveEndedTokenAsync() => DeriveAsync("ended");

    public async Task<bool> IsEndedTokenAsync(string token) =>
        SecretText.AreEqual(await DeriveEndedTokenAsync(), token);

    public async Task<StoredLink?> FindLinkAsync(IEnumerable<StoredLink> links, string key)
    {
        var isNumber = int.TryParse(key.Split('-')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var number);
        var link = isNumber ? links.FirstOrDefault(link => link.Number == number) : null;

        // Derive a key even if the link does not exist, so that timing does not reveal which links exist.
        var current = link?.Renewals ?? 0;
        for (var renewals = current; renewals >= Math.Max(0, current - MaxReplacedKeys); renewals--)
        {
            if (SecretText.AreEqual(await DeriveLinkKeyAsync(number, link?.Created ?? default, renewals), key))
            {
                return renewals == current ? link : link?.AsReplaced(renewals);
            }
        }

        return null;
    }

    /// <summary>Derives the <c>userID</c> under which BigBlueButton reports a link's holder.</summary>
    public ValueTask<string> DeriveUserIdAsync(StoredLink link) => DeriveAsync($"link-user-{link.Number}");

    /// <param name="move">How many times the start had changed.</param>
    public Task<string> DeriveStartingSoonIdAsync(StoredLink link, int move) =>
        DerivePushIdAsync("reminder", link, move);

    /// <param name="notice">The <see cref="PushNotice.Number"/>.</param>
    public Task<string> DeriveNoticeIdAsync(StoredLink link, int notice) => DerivePushIdAsync("notice", link, notice);

    /// <param name="notice">How many notices the link had had.</param>
    public Task<string> DeriveDayBeforeIdAsync(StoredLink link, int notice) =>
        DerivePushIdAsync("day-before", link, notice);

    /// <summary>Derives the topic by which a link's push replaces earlier ones, also on an offline device.</summary>
    public ValueTask<string> DerivePushTopicAsync(StoredLink link) =>
        DeriveAsync($"push-topic-{link.Number}-{link.Created.UtcTicks}");

    /// <summary>Returns a hash that recognizes a repeated request for the same person's link.</summary>
    public ValueTask<string> HashLinkAsync(LinkDefinition link) => DeriveAsync($"erased-link\n{link.Id}\n{link.Name}");

    public Task<string> DeriveLinkKeyAsync(StoredLink link) =>
        DeriveLinkKeyAsync(link.Number, link.Created, link.Renewals);

    /// <summary>
    /// Derives the secret key in a link's URL. A meeting that is deleted and recreated reuses its link numbers. The key
    /// therefore also depends on the link's creation time, so that old URLs stay invalid.
    /// </summary>
    private async Task<string> DeriveLinkKeyAsync(int number, DateTimeOffset created, int renewals)
    {
        var suffix = renewals == 0 ? "" : $"-{renewals}";
        var purpose = $"link-{number}-{created.UtcTicks}{suffix}";
        return $"{number}-{await DeriveAsync(purpose)}";
    }

    /// <remarks>
    /// The message ID is the same on every attempt, so a retry sends no duplicate. It must also be unguessable, because
    /// the message contains the personal link.
    /// </remarks>
    private async Task<string> DerivePushIdAsync(string kind, StoredLink link, int count)
    {
        var suffix = count == 0 ? "" : $"-{count}";
        return "meeting-" + await DeriveAsync($"{kind}-{link.Number}-{link.Created.UtcTicks}{suffix}");
    }

    private ValueTask<string> DeriveAgentKeyAsync(int renewals) =>
        DeriveAsync(renewals == 0 ? "join-agent" : $"join-agent-{renewals}");

    private ValueTask<string> DeriveAsync(string purpose) =>
        secrets.DeriveAsync(purpose, meetingId, CancellationToken.None);
}
