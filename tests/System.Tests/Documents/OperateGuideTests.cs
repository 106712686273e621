namespace Actors.SystemTests.Documents;

/// <summary>Runs the commands in docs/operate/README.md. They need the API's default port, 5080, to be free.</summary>
public sealed class OperateGuideTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task OperateGuide_Runs()
    {
        var port = LoopbackPorts.Allocate();
        await using var guide = new Document("docs/operate/README.md")
        {
            Replacements = { ["*:443"] = $"localhost:{port}" },
        };
        await guide.RunUpToSectionAsync("https", Cancellation);
        await guide.StopServersAsync(Cancellation);
        await guide.RunCommandsAsync(
            "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout key.pem -out cert.pem",
            Cancellation
        );

        await guide.RunToEndAsync(Cancellation);

        await guide.RunCommandsAsync($"curl --cacert cert.pem https://localhost:{port}/healthz", Cancellation);
        await guide.StopServersAsync(Cancellation);
    }
}
