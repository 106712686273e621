using Actors.Api.Operations;
using Actors.Operations;
using Actors.Silo.Telemetry;

namespace Actors.Platform.Tests.Operations;

public sealed class RuntimeStatusCheckTests
{
    private static readonly DateTimeOffset s_now = DateTimeOffset.UnixEpoch;

    [Theory]
    [InlineData("11.0.0", true)]
    [InlineData("11.0.100", false)]
    [InlineData("12.0.0", false)]
    [InlineData(null, false)]
    public void Evaluate_ASiloOnAnotherRuntime_WarnsOnlyAboutAnOlderOne(string? version, bool isReported)
    {
        var api = new ProcessInfo("api-1", ProcessRole.Api, "", "", "1.0", s_now, s_now, 0, null, SendsMail: false)
        {
            RuntimeVersion = DotNetRuntime.Minimum.ToString(),
        };
        var silo = api with { Name = "silo-1", Role = ProcessRole.Silo, RuntimeVersion = version };
        var status = new StatusReport(s_now, [api, silo], GrainsAnswer: true, WriteProblem: null, Stored: null);

        var messages = new RuntimeStatusCheck().Evaluate(status).Select(finding => finding.Message.En);

        var warning = $"The process silo-1 runs on .NET {version}, which has known vulnerabilities.";
        Assert.Equal(isReported ? [warning] : [], messages);
    }
}
