using Actors.Platform.Tests.Stores;

namespace Actors.SystemTests.Upgrades;

/// <summary>Tests that the data and the clusters of other versions are refused, and left as they are.</summary>
[Trait("Category", "Gate")]
public sealed class OtherVersionTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Open_WithTheSameSchemaButAnotherMinorVersion_WaitsUntilTheClusterHasStopped()
    {
        var current = new PostgresOptions
        {
            ConnectionString = await CreateDatabaseAsync(),
            ConnectTimeoutSeconds = 60,
            Upgrader = new([], TimeProvider.System),
        };
        var next = current with { MinorVersion = new(current.MinorVersion.Major, current.MinorVersion.Minor + 1) };
        var installation = new Installation(_folder.Path, current.ConnectionString);
        await using (var running = PostgresSetup.Open(current))
        {
            await PostgresSetup.Open(current).DisposeAsync();
            var beside = Assert.Throws<InvalidDataException>(() => PostgresSetup.Open(next));
            Assert.Contains(
                $"version {current.MinorVersion} are still using",
                beside.Message,
                StringComparison.Ordinal
            );
        }

        await Poll.UntilAsync(
            () =>
                installation
                    .Query(
                        "SELECT usename FROM pg_stat_activity WHERE application_name = 'actors' "
                            + "AND datname = current_database()"
                    )
                    .Count == 0,
            Cancellation
        );
        await PostgresSetup.Open(next).DisposeAsync();

        var afterwards = Assert.Throws<InvalidDataException>(() => PostgresSetup.Open(current));
        Assert.Contains("newer version", afterwards.Message, StringComparison.Ordinal);
    }

    private static async Task<string> CreateDatabaseAsync() =>
        await (await PostgresServer.GetSharedAsync()).CreateDatabaseAsync();
}
