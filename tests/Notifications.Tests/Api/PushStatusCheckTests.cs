using Actors.Api.Formats;
using Actors.Api.Notifications;
using Actors.Api.Operations;

namespace Actors.Notifications.Tests.Api;

[Collection(PushCollection.Name)]
public sealed class PushStatusCheckTests(PushApi api)
{
    [Fact]
    public void Evaluate_AfterAFailure_ReportsItWithARemedy()
    {
        var check = api.Services.GetServices<StatusCheck>().OfType<PushStatusCheck>().Single();
        var stored = StoredStatus.Empty.With(new PushQueueStatus(new(5, 0, 0, null)));
        var healthy = new StatusReport(DateTimeOffset.UnixEpoch, [], GrainsAnswer: true, WriteProblem: null, stored);
        var failing = healthy with { Stored = stored.With(new PushQueueStatus(new(1, 1, 0, null))) };

        Assert.Empty(check.Evaluate(healthy));
        var finding = Assert.Single(check.Evaluate(failing));
        Assert.Contains("notifications are late", finding.Message.En, StringComparison.Ordinal);
        Assert.NotNull(finding.Remedy);
    }
}
