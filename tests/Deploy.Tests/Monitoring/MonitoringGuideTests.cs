namespace Actors.Deploy.Tests.Monitoring;

public sealed class MonitoringGuideTests
{
    /// <summary>
    /// Runs the monitoring guide, whose commands include promtool's syntax check and the alert rule tests.
    /// </summary>
    [Fact]
    public async Task MonitoringGuide_AllCommandsSucceed()
    {
        Prerequisites.Require(Prerequisite.Prometheus);
        await using var guide = new Document("docs/operate/monitoring.md")
        {
            Variables = { ["ASPNETCORE_URLS"] = $"http://127.0.0.1:{LoopbackPorts.Allocate()}" },
        };
        Directory.CreateSymbolicLink(Path.Combine(guide.Folder, "deploy"), Repository.PathOf("deploy"));

        await guide.RunToEndAsync(TestContext.Current.CancellationToken);

        var second = await guide.RunCommandsAsync(
            "timeout 60 actors --Data:Path other --Prometheus:Listen 127.0.0.1:9464 # fails",
            TestContext.Current.CancellationToken
        );
        Assert.EndsWith("address already in use: choose another Prometheus:Listen.", second, StringComparison.Ordinal);
    }
}
