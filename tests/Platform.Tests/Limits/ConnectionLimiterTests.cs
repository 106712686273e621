using Actors.Api.Hubs;
using static Actors.Api.Hubs.ConnectionLimiter;

namespace Actors.Platform.Tests.Limits;

public sealed class ConnectionLimiterTests
{
    private const string Venue = "venue";

    private readonly ConnectionLimiter _limiter = new();

    [Fact]
    public void Strangers_OnOneNetwork_LeaveRoomForItsCredentialsAndForOtherNetworks()
    {
        Assert.Equal(MaxPerAnonymousSubject, Fill(_ => CreateMeeting(0, Venue)));
        Assert.Equal(MaxAnonymousPerNetwork - MaxPerAnonymousSubject, Fill(i => CreateMeeting(i, Venue)));

        Assert.Equal(MaxPerCredential, Fill(_ => CreateReader(0, Venue)));
        Assert.Equal(MaxPerCredential, Fill(_ => CreateReader(1, Venue)));
        Assert.Equal(MaxPerAnonymousSubject, Fill(_ => CreateMeeting(0, "home")));
    }

    [Fact]
    public void Connections_FromManyNetworks_AreLimitedPerSubjectAndInAll()
    {
        var perMeeting = Fill(i => CreateMeeting(0, $"network {i}"));
        var others = Fill(i => CreateMeeting(i, $"network {i}"));

        Assert.Equal(NetworkShares * MaxPerAnonymousSubject, perMeeting);
        Assert.Equal(NetworkShares * MaxAnonymousPerNetwork, perMeeting + others);
        Assert.Equal(NetworkShares * MaxPerCredential, Fill(i => CreateReader(0, $"network {i}")));
    }

    [Fact]
    public void Connection_WhenItCloses_MakesRoomForOneMore()
    {
        var meeting = CreateMeeting(0, Venue);
        Fill(_ => meeting);

        _limiter.Remove(meeting);

        Assert.Equal(1, Fill(_ => meeting));
    }

    private static HubSubject CreateMeeting(int id, string network) =>
        new("/hubs/meetings", $"{id}", IsAnonymous: true, network);

    private static HubSubject CreateReader(int id, string network) =>
        new("/hubs/readers", $"{id}", IsAnonymous: false, network);

    /// <summary>Tries to open more connections than any limit allows, and returns how many were accepted.</summary>
    private int Fill(Func<int, HubSubject> getSubject) =>
        Enumerable.Range(1, 10_000).Count(i => _limiter.TryAdd(getSubject(i)));
}
