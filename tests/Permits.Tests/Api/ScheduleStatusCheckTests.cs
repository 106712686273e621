using Actors.Api.Formats;
using Actors.Api.Operations;
using Actors.Api.Permits;

namespace Actors.Permits.Tests.Api;

[Collection(PermitCollection.Name)]
public sealed class ScheduleStatusCheckTests(PermitApi api)
{
    [Fact]
    public void Evaluate_AfterAFailure_ReportsItWithARemedy()
    {
        var check = api.Services.GetServices<StatusCheck>().OfType<ScheduleStatusCheck>().Single();
        var stored = StoredStatus.Empty.With(new ScheduleFailures([]));
        var healthy = new StatusReport(DateTimeOffset.UnixEpoch, [], GrainsAnswer: true, WriteProblem: null, stored);
        var failing = healthy with { Stored = stored.With(new ScheduleFailures([PermitJobs.FetchDossiersJob])) };

        Assert.Empty(check.Evaluate(healthy));
        var finding = Assert.Single(check.Evaluate(failing));
        Assert.Contains("could not be fetched", finding.Message.En, StringComparison.Ordinal);
        Assert.NotNull(finding.Remedy);
    }
}
