using Actors.Http;
using Mono.Cecil;

namespace Actors.Platform.Tests.Architecture;

/// <summary>A client that is built elsewhere would ignore the proxy and the private authorities.</summary>
public sealed class OutboundClientTests
{
    private static readonly string[] s_reservedCalls =
    [
        ".SocketsHttpHandler::.ctor(",
        ".HttpClientHandler::.ctor(",
        ".HttpClient::.ctor()",
        "::AddHttpClient",
        ".ClientWebSocket::.ctor(",
        ".X509Chain::.ctor(",
        ".X509ChainPolicy::.ctor(",
    ];

    [Fact]
    public void HandlersAndCertificateChains_AreEachBuiltInOnePlace()
    {
        var builders = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var assembly in ProductAssemblies.All)
        {
            using var module = ModuleDefinition.ReadModule(assembly.Location);
            builders.UnionWith(
                from type in module.GetTypes()
                from method in type.Methods
                where method.HasBody
                from call in method
                    .Body.Instructions.Select(instruction => instruction.Operand)
                    .OfType<MethodReference>()
                where s_reservedCalls.Any(name => call.FullName.Contains(name, StringComparison.Ordinal))
                select type.Name
            );
        }

        Assert.Equal([nameof(OutboundConnections), nameof(ServerCertificates)], builders.ToArray());
    }
}
