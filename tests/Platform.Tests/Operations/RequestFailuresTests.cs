using Actors.Operations;

namespace Actors.Platform.Tests.Operations;

public sealed class RequestFailuresTests
{
    private readonly FakeTimeProvider _time = new();

    /// <param name="outcomes">Oldest first: x for a failure, and a dot for a success.</param>
    [Theory]
    [InlineData("xxxx", 0, false)]
    [InlineData("xxxxx", 0, true)]
    [InlineData("x...x...x...x...x.", 0, true)]
    [InlineData("x.....x.....x.....x.....x", 0, false)]
    [InlineData("xxxxx", 14 * 60, true)]
    [InlineData("xxxxx", 15 * 60, false)]
    [InlineData("xxxxx.", 20, false)]
    [InlineData("xxxxx................", 0, false)]
    public void ListFailing_AfterTheseOutcomes_ReportsOnlyWhatKeepsFailing(string outcomes, int seconds, bool isFailing)
    {
        var failures = new RequestFailures(_time);
        foreach (var outcome in outcomes)
        {
            failures.Record("scans", hasFailed: outcome == 'x');
            failures.Record("other", hasFailed: false);
        }

        _time.Advance(TimeSpan.FromSeconds(seconds));

        Assert.Equal(isFailing ? ["scans"] : [], failures.ListFailing());
    }

    [Fact]
    public async Task Status_WhileARouteFailsForAnUnknownReason_NamesIt()
    {
        await using var api = new ApiFactory();
        using var admin = api.CreateClientWithToken();
        var cancellation = TestContext.Current.CancellationToken;
        await api.RejectInsertsAsync("api_token");

        for (var attempt = 0; attempt < 5; attempt++)
        {
            using var failed = await admin.PostAsJsonAsync(
                "/api/tokens",
                new { name = "portal", scopes = (string[])["admin"] },
                cancellation
            );
            using var rejected = await admin.DeleteAsync("/api/staff/unknown".ToUri(), cancellation);
        }

        var status = await admin.GetFromJsonAsync<JsonNode>("/api/status", cancellation);
        var finding = Assert.Single(status!["findings"]!.AsArray(), item => (string?)item!["subject"] == "requests")!;
        Assert.Equal("error", (string?)finding["level"]);
        Assert.Equal("POST /api/tokens/", (string?)finding["detail"]);
    }
}
