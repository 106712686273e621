namespace Actors.SystemTests.Cluster;

/// <summary>
/// The cluster that most tests share: three silos, two API processes and PostgreSQL. Each test must leave it healthy.
/// </summary>
/// <remarks>
/// No other tests run in parallel with these. Silos that are short of CPU time declare each other dead, which would
/// make requests fail.
/// </remarks>
[CollectionDefinition(CollectionName, DisableParallelization = true)]
public sealed class ClusterFixture : IAsyncLifetime, ICollectionFixture<ClusterFixture>
{
    public const string CollectionName = "shared cluster";

    private const int SiloCount = 3;
    private const int ApiCount = 2;

    private ProcessCluster? _cluster;
    private BbbDouble? _bbb;

    public ProcessCluster Cluster => GetOrSkipTest(_cluster);

    /// <summary>The fake BigBlueButton server. Its slug in the API's settings is "visio".</summary>
    public BbbDouble Bbb => GetOrSkipTest(_bbb);

    public async ValueTask InitializeAsync()
    {
        if (!Prerequisites.AreMet(Prerequisite.PostgreSql))
        {
            return;
        }

        using var deadline = Deadline.Start();
        _bbb = await BbbDouble.StartAsync();
        _cluster = await ProcessCluster.StartAsync(
            SiloCount,
            ApiCount,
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

    private static T GetOrSkipTest<T>(T? started)
        where T : class
    {
        Prerequisites.Require(Prerequisite.PostgreSql);
        return started!;
    }
}
