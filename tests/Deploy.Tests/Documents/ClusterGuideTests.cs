namespace Actors.Deploy.Tests.Documents;

/// <summary>
/// Runs the commands in docs/operate/cluster.md. They replace a cluster's processes and inject faults under scan load,
/// scale the cluster and restore it.
/// </summary>
public sealed class ClusterGuideTests
{
    private const string GuidePath = "docs/operate/cluster.md";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ApiAndSilo_StartedManually_FormACluster()
    {
        Prerequisites.Require(Prerequisite.Shell);
        await using var database = await PostgresServer.StartAsync();
        var port = LoopbackPorts.Allocate();
        await using var guide = new Document(GuidePath)
        {
            Replacements =
            {
                ["Host=db;Database=actors;Username=actors;Password=…;SSL Mode=VerifyFull"] =
                    await database.CreateDatabaseAsync(),
                ["10.0.0.7:11111"] = $"127.0.0.1:{LoopbackPorts.Allocate()}",
                ["30000"] = $"{LoopbackPorts.Allocate()}",
                ["0.0.0.0:5080"] = $"127.0.0.1:{port}",
            },
        };

        Assert.EndsWith(
            "\n1 active silos",
            await guide.RunUpToSectionAsync("On one machine", Cancellation),
            StringComparison.Ordinal
        );

        await guide.RunCommandsAsync($"curl --retry 60 --retry-delay 1 http://127.0.0.1:{port}/readyz", Cancellation);
    }

    /// <summary>
    /// This is one long scenario, because a cluster is slow to start. The reports are saved in artifacts/test-results.
    /// </summary>
    [Fact]
    public async Task Cluster_AfterUpgradeFaultsScalingAndRestore_HasLostNoScan()
    {
        // Check the prerequisites first, because local-cluster.sh would install any that are missing.
        Prerequisites.Require(Prerequisite.PostgreSql, Prerequisite.HaProxy, Prerequisite.Shell);
        Directory.CreateDirectory(Repository.PathOf("artifacts/test-results"));
        var folder = Directory.CreateTempSubdirectory("actors-cluster-").FullName;
        await using var guide = new Document(GuidePath, Repository.Root)
        {
            Replacements =
            {
                ["/var/tmp/actors"] = folder,
                ["dotnet run --project bench --"] = $"dotnet '{Programs.GetAssemblyPath(Programs.Bench)}'",
            },
            Variables =
            {
                ["CLUSTER_API"] = Programs.GetAssemblyPath(Programs.Api),
                ["CLUSTER_SILO"] = Programs.GetAssemblyPath(Programs.Silo),
            },
        };
        try
        {
            // PostgreSQL does not run as root, so it needs permission to enter the folder.
            await guide.RunCommandsAsync($"chmod go+x {folder}", Cancellation);
            Assert.Contains(
                "\n3 active silos",
                await guide.RunSectionAsync("On one machine", Cancellation),
                StringComparison.Ordinal
            );

            await RunSectionAndSaveReportAsync(guide, "Upgrade", "upgrade");

            await RunSectionAndSaveReportAsync(guide, "Test fault tolerance", "chaos");

            // A new silo compiles about 5,000 methods for its first scans. With its share of two cores, that can outlast a
            // door's deadline, which gives a 503. No other HTTP error is expected. The report lists them with their URL.
            var scaling = await RunSectionAndSaveReportAsync(guide, "Scale", "scale");
            Assert.DoesNotMatch(@"(GET|POST) http\S+ (?!503\b)", scaling);

            const string Campaigns =
                """curl -H "Authorization: Bearer $ACTORS_TOKEN" --retry 20 $URL/api/campaigns | grep -o '"slug":"[^"]*"' | sort""";
            var before = await guide.RunCommandsAsync(Campaigns, Cancellation);
            await guide.RunSectionAsync("Restore", Cancellation);
            Assert.Equal(4, before.Split('\n').Length);
            Assert.Equal(before, await guide.RunCommandsAsync(Campaigns, Cancellation));

            // Upgrade once more with empty program paths, as a reader of the guide would. The script then builds the
            // API and the silo itself.
            await guide.RunCommandsAsync("CLUSTER_API= CLUSTER_SILO= deploy/local-cluster.sh upgrade", Cancellation);
            Assert.Equal(before, await guide.RunCommandsAsync(Campaigns, Cancellation));
            await guide.RunSectionAsync("Stop", Cancellation);
        }
        finally
        {
            await new Shell { Variables = { ["CLUSTER_DIR"] = folder } }.RunAsync(
                "deploy/local-cluster.sh down; "
                    + $"cp -rT {folder}/log artifacts/test-results/cluster-log; rm -rf {folder}",
                CancellationToken.None
            );
        }
    }

    private static async Task<string> RunSectionAndSaveReportAsync(Document guide, string section, string name)
    {
        var report = await guide.RunSectionAsync(section, Cancellation);
        var path = Repository.PathOf($"artifacts/test-results/{name}-report.txt");
        await File.WriteAllTextAsync(path, report, Cancellation);
        return report;
    }
}
