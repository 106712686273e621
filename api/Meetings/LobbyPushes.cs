namespace Actors.Api.Meetings;

/// <summary>Converts presence pushes to hub messages. Each has the full state, so a missed one does no harm.</summary>
internal sealed class LobbyPushes(IMeetingGrain meeting, TimeProvider time, TimeZoneInfo zone) : IPushWriter
{
    public SerializedHubMessage? Missed => null;

    public async ValueTask<SerializedHubMessage?> WriteAsync(Push push)
    {
        if (push is not PresencePush { Presence: var presence } || await meeting.GetAsync() is not { } info)
        {
            return null;
        }

        var body = LobbyBody.Create(info, presence, address: "", time.GetUtcNow(), zone);
        return HubRecords.Call(
            "State",
            new
            {
                body.Running,
                body.Participants,
                body.Opens,
                body.Closes,
                body.Over,
            }
        );
    }
}
