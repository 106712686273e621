namespace Actors.Api.Meetings;

/// <summary>
/// Converts changes in a meeting's participant counts to SignalR messages for the lobby page. Each message carries the
/// full state, so a missed message does no harm.
/// </summary>
internal sealed class LobbyPushWriter(IMeetingGrain meeting, TimeProvider time, TimeZoneInfo zone) : IPushWriter
{
    public SerializedHubMessage? ReloadMessage => null;

    public async ValueTask<SerializedHubMessage?> SerializeAsync(Push push)
    {
        if (push is not PresencePush { Presence: var presence } || await meeting.GetAsync() is not { } info)
        {
            return null;
        }

        if (!info.IsOpenById())
        {
            // The hub knows only the GUID. The page loads the rest with its link's key, which is checked every time.
            return HubMessages.CreateInvocation("State", new { presence.Running });
        }

        var body = LobbyResponse.Create(info, presence, baseUrl: "", time.GetUtcNow(), zone);
        return HubMessages.CreateInvocation(
            "State",
            new
            {
                body.Running,
                body.Participants,
                body.Opens,
                body.Closes,
                body.Over,
                body.Cancelled,
                body.AgentPresent,
                body.Revision,
                body.UnavailableSince,
            }
        );
    }
}
