using Actors.SystemTests.Cluster;

namespace Actors.SystemTests.Documents;

/// <summary>Runs the README's cluster, and the tour behind its load balancer.</summary>
[Collection(ExclusiveCollection.Name)]
public sealed class ReadmeClusterTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Cluster_AfterASiloIsAddedAndOneIsKilled_PassesTheTourAndLeavesNothingRunning()
    {
        // Otherwise local-cluster.sh would install what is missing.
        Prerequisites.Require(Prerequisite.PostgreSql, Prerequisite.Redis, Prerequisite.HaProxy, Prerequisite.Shell);
        var folder = Directory.CreateTempSubdirectory("actors-cluster-").FullName;
        await using var readme = new Document("README.md", Repository.Root)
        {
            Replacements =
            {
                ["/var/tmp/actors"] = folder,
                ["dotnet run --project tour --"] = TourTests.Command,
                ["dotnet run --project tour"] = TourTests.Command,
            },
            Variables =
            {
                ["CLUSTER_API"] = Programs.GetAssemblyPath(Programs.Api),
                ["CLUSTER_SILO"] = Programs.GetAssemblyPath(Programs.Silo),
            },
        };
        try
        {
            await readme.RunSectionAsync("Take the tour", Cancellation);

            // PostgreSQL does not run as root, so it needs permission to enter the folder.
            await readme.RunCommandsAsync($"chmod go+x {folder}", Cancellation);
            var output = await readme.RunSectionAsync("Run a cluster", Cancellation);

            await File.WriteAllTextAsync(Repository.PathOf("artifacts/test-results/tour.txt"), output, Cancellation);
            Assert.Contains($"{TourTests.Success}\n", output, StringComparison.Ordinal);
            Assert.Contains("\n3 active silos", output, StringComparison.Ordinal);
            var listening = await readme.RunCommandsAsync("ss -Hltn", Cancellation);
            var ports = Directory.GetFiles($"{folder}/run", "*.port").Select(file => File.ReadAllText(file).Trim());
            Assert.All(ports, port => Assert.DoesNotContain($"127.0.0.1:{port} ", listening, StringComparison.Ordinal));
        }
        finally
        {
            await new Shell { Variables = { ["CLUSTER_DIR"] = folder } }.RunAsync(
                $"deploy/local-cluster.sh down; rm -rf {folder}",
                CancellationToken.None
            );
        }
    }
}
