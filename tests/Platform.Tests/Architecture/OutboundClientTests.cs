using Actors.Http;

namespace Actors.Platform.Tests.Architecture;

/// <summary>A client that is built elsewhere would ignore the proxy and the private authorities.</summary>
public sealed class OutboundClientTests
{
    private static readonly string[] s_reservedTypes =
    [
        "SocketsHttpHandler",
        "HttpClientHandler",
        "ClientWebSocket",
        "X509Chain",
        "X509ChainPolicy",
    ];

    [Fact]
    public void HandlersAndCertificateChains_AreEachBuiltInOnePlace()
    {
        var builders = CompiledCode.ListCallers(call =>
            (call.Method is ".ctor" && s_reservedTypes.Contains(call.Type))
            || call is { Type: nameof(HttpClient), Method: ".ctor", ParameterCount: 0 } or { Method: "AddHttpClient" }
        );

        Assert.Equal([nameof(OutboundConnections), nameof(ServerCertificates)], builders);
    }
}
