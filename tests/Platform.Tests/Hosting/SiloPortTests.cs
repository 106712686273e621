using System.Net.Sockets;
using Orleans.Configuration;

namespace Actors.Platform.Tests.Hosting;

public sealed class SiloPortTests
{
    [Fact]
    public async Task SingleNode_SiloPortIsTaken_Starts()
    {
        using var other = new TcpListener(IPAddress.Loopback, port: 0);
        other.Start();
        var port = ((IPEndPoint)other.LocalEndpoint).Port;
        await using var api = new ApiFactory
        {
            ConfigureServices = services => services.Configure<EndpointOptions>(endpoints => endpoints.SiloPort = port),
        };

        await api.StartAsync();

        Assert.Equal(port, api.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress.Endpoint.Port);
    }
}
