namespace Actors.SystemTests.Cluster;

/// <summary>Silos and servers, all started at the same moment.</summary>
public sealed class ManyAtOnceFixture : IAsyncLifetime
{
    public const int SiloCount = 4;
    private const int ServerCount = 6;

    private SupervisedSilo[] _silos = [];

    /// <summary>The database that was empty when they started.</summary>
    public string Database { get; private set; } = "";

    public ApiProcess[] Servers { get; private set; } = [];

    public async ValueTask InitializeAsync()
    {
        Database = await (await PostgresServer.SharedAsync()).CreateDatabaseAsync();
        _silos = [.. Enumerable.Range(0, SiloCount).Select(_ => new SupervisedSilo(cancel => SiloProcess.StartAsync(Database, cancel)))];
        var silos = Task.WhenAll(_silos.Select(silo => silo.StartAsync(CancellationToken.None)));
        var servers = Task.WhenAll(Enumerable.Range(0, ServerCount).Select(_ => ApiProcess.StartWithoutTokenAsync(CancellationToken.None, "--ConnectionStrings:Actors", Database)));
        await silos;
        Servers = await servers;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var server in Servers)
        {
            await server.DisposeAsync();
        }

        foreach (var silo in _silos)
        {
            await silo.DisposeAsync();
        }
    }
}
