namespace Actors.Deploy.Tests.Documents;

/// <summary>Runs the README's first commands, on the default ports.</summary>
public sealed class FirstStepsTests : IDisposable
{
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("actors-readme-");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _data.Delete(recursive: true);

    [Fact]
    public async Task Readme_StartsTheServerTheDemoAndHttps()
    {
        await using var readme = new Document("README.md", Repository.Root)
        {
            Variables = { ["Data__Path"] = _data.FullName },
        };

        Assert.Contains(
            "http://localhost:5080/console",
            await readme.RunNextAsync("Run it", Cancel),
            StringComparison.Ordinal
        );
        Assert.Contains(
            "The demo campaign is ready",
            await readme.RunNextAsync("Run it", Cancel),
            StringComparison.Ordinal
        );
        await readme.StopServersAsync(Cancel);
        await readme.RunSectionAsync("Run it", Cancel);

        await readme.RunCommandsAsync(
            """
            curl -o /dev/null http://localhost:5080/ca
            curl --cacert "$Data__Path/https/ca.crt" https://localhost:5443/healthz
            api demo | grep 'https://.*:5443/'
            """,
            Cancel
        );
    }
}
