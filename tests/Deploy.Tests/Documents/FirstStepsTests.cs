namespace Actors.Deploy.Tests.Documents;

/// <summary>Runs the commands with which the README and the tutorial start Actors, on the default ports.</summary>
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
        await using var tutorial = new Document("docs/tutorial.md", Repository.Root)
        {
            Variables = { ["Data__Path"] = _dataFolder.FullName },
        };
        await tutorial.RunToEndAsync(Cancellation);

        await tutorial.RunCommandsAsync(
            """
            curl -o /dev/null http://localhost:5080/ca
            curl --cacert "$Data__Path/https/ca.crt" https://localhost:5443/healthz
            """,
            Cancellation
        );
        await tutorial.StopServersAsync(Cancellation);
    }
}
