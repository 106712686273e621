namespace Actors.Deploy.Tests.Documents;

/// <summary>Runs the README's first commands, on the default ports.</summary>
public sealed class FirstStepsTests : IDisposable
{
    private readonly DirectoryInfo _dataFolder = Directory.CreateTempSubdirectory("actors-readme-");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _dataFolder.Delete(recursive: true);

    [Fact]
    public async Task ReadmeCommands_StartTheApi_AndEnableHttps()
    {
        await using var readme = new Document("README.md", Repository.Root)
        {
            Variables = { ["Data__Path"] = _dataFolder.FullName },
        };

        Assert.Contains(
            "http://localhost:5080/console",
            await readme.RunNextBlockAsync("Run it", Cancellation),
            StringComparison.Ordinal
        );
        await readme.StopServersAsync(Cancellation);
        await readme.RunSectionAsync("Run it", Cancellation);

        await readme.RunCommandsAsync(
            """
            curl -o /dev/null http://localhost:5080/ca
            curl --cacert "$Data__Path/https/ca.crt" https://localhost:5443/healthz
            """,
            Cancellation
        );
        await readme.StopServersAsync(Cancellation);
    }
}
