using Actors.Api.Hubs;
using static Actors.Api.Hubs.ConnectionLimiter;

namespace Actors.Platform.Tests.Limits;

public sealed class ConnectionLimiterTests
{
    private const string Venue = "192.0.2.1";

    private readonly ConnectionLimiter _limiter = new();

    [Fact]
    public void Strangers_OnOneNetwork_LeaveRoomForItsCredentialsAndForOtherNetworks()
    {
        Assert.Equal(MaxPerAnonymousSubject, Fill(_ => CreateMeeting(0), _ => Venue));
        Assert.Equal(MaxAnonymousPerNetwork - MaxPerAnonymousSubject, Fill(CreateMeeting, _ => Venue));

        Assert.Equal(MaxPerCredential, Fill(_ => CreateReader(0), _ => Venue));
        Assert.Equal(MaxPerCredential, Fill(_ => CreateReader(1), _ => Venue));
        Assert.Equal(MaxPerAnonymousSubject, Fill(_ => CreateMeeting(0), _ => "192.0.2.2"));
    }

    [Fact]
    public void Connections_FromManyNetworks_AreLimitedPerSubjectAndInAll()
    {
        var perMeeting = Fill(_ => CreateMeeting(0), CreateSite);
        var others = Fill(CreateMeeting, CreateSite);

        Assert.Equal(NetworkShares * MaxPerAnonymousSubject, perMeeting);
        Assert.Equal(NetworkShares * MaxAnonymousPerNetwork, perMeeting + others);
        Assert.Equal(NetworkShares * MaxPerCredential, Fill(_ => CreateReader(0), CreateSite));
    }

    [Fact]
    public void Connections_FromOneIPv6Site_ShareALimit_AndFreeItWhenTheyClose()
    {
        Assert.Equal(MaxPerAnonymousSubject, Fill(_ => CreateMeeting(0), i => $"2001:db8:1:{i:x}::1"));

        _limiter.Remove(CreateMeeting(0), IPAddress.Parse("2001:db8:1::1"));

        Assert.Equal(1, Fill(_ => CreateMeeting(0), _ => "2001:db8:1::2"));
    }

    private static HubSubject CreateMeeting(int id) => new("/hubs/meetings", $"{id}", IsAnonymous: true);

    private static HubSubject CreateReader(int id) => new("/hubs/readers", $"{id}", IsAnonymous: false);

    private static string CreateSite(int index) => $"2001:db8:{index:x}::1";

    /// <summary>Tries to open more connections than any limit allows, and returns how many were accepted.</summary>
    private int Fill(Func<int, HubSubject> getSubject, Func<int, string> getAddress) =>
        Enumerable.Range(1, 10_000).Count(i => _limiter.TryAdd(getSubject(i), IPAddress.Parse(getAddress(i))));
}
