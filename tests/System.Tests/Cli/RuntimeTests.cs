using System.Xml.Linq;

namespace Actors.SystemTests.Cli;

public sealed class RuntimeTests
{
    [Fact]
    public async Task Status_OnTheRuntimeOfThisMachine_WarnsIfItIsOlderThanThePackages()
    {
        var packages = XDocument.Load(Repository.PathOf("Directory.Packages.props"));
        var minimum = Version.Parse(packages.Descendants("DotNetPatchVersion").Single().Value);
        using var client = (await SharedApi.GetAsync()).CreateClient();

        var status = await client.GetFromJsonAsync<JsonNode>("/api/status", TestContext.Current.CancellationToken);

        var findings = status!["findings"]!.ToJsonString();
        Assert.Equal(Environment.Version < minimum, findings.Contains($".NET {minimum}", StringComparison.Ordinal));
        Assert.Equal($"{Environment.Version}", (string?)status["processes"]![0]!["runtimeVersion"]);
    }
}
