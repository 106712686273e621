using System.Net.Sockets;
using Actors.Http;

namespace Actors.Notifications.Tests.Rules;

public sealed class GuardedConnectorTests : IAsyncLifetime
{
    private static readonly IPAddress s_publicAddress = IPAddress.Parse("93.184.215.14");
    private static readonly IPAddress s_otherPublicAddress = IPAddress.Parse("2606:2800:21f:cb07:6820:80da:af6b:8b2c");
    private static readonly IPAddress s_privateAddress = IPAddress.Parse("10.0.0.1");
    private readonly FakePushNetwork _network = new();
    private PushServiceDouble? _service;

    public async ValueTask InitializeAsync() => _service = await PushServiceDouble.StartAsync();

    public ValueTask DisposeAsync() => _service!.DisposeAsync();

    [Fact]
    public async Task Connect_DnsRebinding_ConnectsOnlyToTheValidatedAddress()
    {
        _network.Resolve = _ => _network.ResolvedHosts.Count == 1 ? [s_publicAddress] : [s_privateAddress];

        await ConnectAsync();
        Assert.Equal([s_publicAddress], AttemptedAddresses);

        await Assert.ThrowsAsync<SocketException>(ConnectAsync);
        Assert.Equal([s_publicAddress], AttemptedAddresses);
        Assert.Equal(2, _network.ResolvedHosts.Count);
    }

    [Fact]
    public async Task Connect_PrivateAddressAmongPublicOnes_IsNeverTried()
    {
        _network.Resolve = _ => [s_privateAddress, s_publicAddress, IPAddress.Loopback, s_otherPublicAddress];
        _network.RefusingAddresses.UnionWith([s_publicAddress, s_otherPublicAddress]);

        await Assert.ThrowsAsync<HttpRequestException>(ConnectAsync);

        Assert.Equal([s_publicAddress, s_otherPublicAddress], AttemptedAddresses);
    }

    [Fact]
    public async Task Connect_FirstAddressRefuses_TriesTheNext()
    {
        _network.Resolve = _ => [s_otherPublicAddress, s_publicAddress];
        _network.RefusingAddresses.Add(s_otherPublicAddress);

        await ConnectAsync();

        Assert.Equal([s_otherPublicAddress, s_publicAddress], AttemptedAddresses);
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("::1")]
    [InlineData("169.254.169.254")]
    [InlineData("::ffff:192.168.0.1")]
    public async Task Connect_PrivateIpAddressAsHost_IsForbidden(string host)
    {
        await Assert.ThrowsAsync<SocketException>(async () =>
            await new GuardedConnector(_network, allowPrivate: false).ConnectAsync(
                new DnsEndPoint(host, 443),
                TestContext.Current.CancellationToken
            )
        );

        Assert.Empty(_network.ResolvedHosts);
        Assert.Empty(_network.ConnectionAttempts);
    }

    [Fact]
    public async Task Connect_UnknownHost_ThrowsSocketException()
    {
        _network.Resolve = static _ => throw new SocketException((int)SocketError.HostNotFound);
        await Assert.ThrowsAsync<SocketException>(ConnectAsync);

        _network.Resolve = static _ => [];
        await Assert.ThrowsAsync<SocketException>(ConnectAsync);
    }

    private IEnumerable<IPAddress> AttemptedAddresses => _network.ConnectionAttempts.Select(end => end.Address);

    private async Task ConnectAsync()
    {
        await using var stream = await new GuardedConnector(_network, allowPrivate: false).ConnectAsync(
            new DnsEndPoint("push.example.org", _service!.Port),
            TestContext.Current.CancellationToken
        );
    }
}
