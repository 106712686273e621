namespace Actors.SystemTests.Documents;

public sealed class AlertRulesTests
{
    [Fact]
    public void EveryAlertRule_HasATestAndARunbookSection()
    {
        var tests = ReadMonitoringFile("alerts.test.yml") + ReadMonitoringFile("alerts.week.test.yml");
        var sections = File.ReadLines(Repository.PathOf("docs/operate/faults.md"))
            .Where(line => line.StartsWith("## ", StringComparison.Ordinal))
            .Select(line => $"runbook: docs/operate/faults.md#{line[3..].Replace(' ', '-')}\n")
            .ToList();
        var alerts = ReadMonitoringFile("alerts.yml").Split("- alert: ")[1..];

        Assert.NotEmpty(alerts);
        Assert.All(alerts, alert =>
        {
            Assert.Contains($"alertname=\"{alert.Split('\n')[0]}\"", tests, StringComparison.Ordinal);
            Assert.Contains(sections, section => alert.Contains(section, StringComparison.OrdinalIgnoreCase));
        });
    }

    private static string ReadMonitoringFile(string file) =>
        File.ReadAllText(Repository.PathOf($"deploy/monitoring/{file}")).ReplaceLineEndings("\n");
}
