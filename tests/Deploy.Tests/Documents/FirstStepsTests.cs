namespace Actors.Deploy.Tests.Documents;

/// <summary>Runs the command with which the README starts Actors, on the default port.</summary>
public sealed class FirstStepsTests : IDisposable
{
    private readonly DirectoryInfo _dataFolder = Directory.CreateTempSubdirectory("actors-readme-");

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _dataFolder.Delete(recursive: true);

    [Fact]
    public async Task ReadmeCommand_StartsTheApi()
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
    }
}
