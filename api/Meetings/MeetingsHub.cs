using Microsoft.AspNetCore.Http.Features;

namespace Actors.Api.Meetings;

/// <summary>
/// The SignalR hub for lobby pages. On connection and after every change, it sends <c>State</c>
/// (docs/reference/module-hubs.md).
/// </summary>
internal sealed class MeetingsHub(
    PushGroups groups,
    IGrainFactory grains,
    TimeProvider time,
    PublicOptions organisation
) : Hub
{
    internal static Guid? FindMeetingId(HttpContext http) =>
        MeetingReference.ParseGuid(http.Request.Query["guid"].ToString());

    public override async Task OnConnectedAsync()
    {
        var meeting = FindMeetingId(Context.GetHttpContext()!) is { } id ? grains.GetMeetingGrain(id) : null;
        if (meeting is null || await meeting.GetAsync() is null)
        {
            throw HubProblems.CreateException(LobbyEndpoints.UnknownMeeting);
        }

        await groups.SubscribeAsync(
            Context.Features.GetRequiredFeature<HubConnectionContext>(),
            meeting,
            new LobbyPushWriter(meeting, time, organisation.Zone)
        );
    }

    public override Task OnDisconnectedAsync(Exception? exception) => groups.UnsubscribeAsync(Context.ConnectionId);
}
