namespace Actors.SystemTests.Cluster;

/// <summary>
/// The cluster that most tests share: three silos, two API processes and PostgreSQL. Each test must leave it healthy.
/// These tests run while no other test does. Otherwise silos could run short of CPU time and evict each other, and the
/// test clients do not retry failed requests.
/// </summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class ClusterFixture : IAsyncLifetime, ICollectionFixture<ClusterFixture>
{
    public const string Name = "shared cluster";

    private const int Silos = 3;
    private const int Apis = 2;

    private ProcessCluster? _cluster;
    private BbbDouble? _bbb;

    public ProcessCluster Cluster => Require(_cluster);

    /// <summary>The BigBlueButton server that is configured under the slug "visio".</summary>
    public BbbDouble Bbb => Require(_bbb);

    public async ValueTask InitializeAsync()
    {
        if (!Prerequisites.AreMet(Prerequisite.PostgreSql))
        {
            return;
        }

        using var deadline = Deadline.Start();
        _bbb = await BbbDouble.StartAsync();
        _cluster = await ProcessCluster.StartAsync(
            Silos,
            Apis,
            deadline.Token,
            $"--Bbb:Servers:visio:Url={_bbb.Address}",
            $"--Bbb:Servers:visio:Secret={_bbb.Secret}",
            "--Push:AllowPrivateEndpoints=true",
            "--Webhooks:InternalHosts=127.0.0.1"
        );
    }

    public async ValueTask DisposeAsync()
    {
        if (_cluster is not null)
        {
            await _cluster.DisposeAsync();
        }

        if (_bbb is not null)
        {
            await _bbb.DisposeAsync();
        }
    }

    private static T Require<T>(T? started)
        where T : class
    {
        Prerequisites.Require(Prerequisite.PostgreSql);
        return started!;
    }
}
