namespace Actors.Tallying.Tests.Api;

public sealed class UnfinishedVoidTests
{
    [Fact]
    public async Task Void_WhileATicketKeepsFailing_IsAcceptedButNotReportedAsDone()
    {
        var cancellation = TestContext.Current.CancellationToken;
        var filter = new UndoFailureFilter();
        await using var api = new TallyApi
        {
            ConfigureServices = services => services.AddSingleton<IIncomingGrainCallFilter>(filter),
        };
        using var campaign = await api.NewCampaignAsync();
        var reader = await campaign.NewReaderAsync();
        var scan = TallyCampaign.CreateScan(await campaign.NewCertificateAsync());
        await campaign.SyncAsync(reader, new { events = new[] { scan } });
        var path = $"/api/campaigns/{campaign.Slug}/readers/{reader}/void".ToUri();

        using var accepted = await campaign.StaffClient.PostAsync(path, content: null, cancellation);

        Assert.Equal(HttpStatusCode.Accepted, accepted.StatusCode);
        Assert.DoesNotContain(reader, accepted.Headers.Location!.OriginalString, StringComparison.Ordinal);
        using var polled = await campaign.StaffClient.GetAsync(accepted.Headers.Location, cancellation);
        var progress = await polled.ReadJsonAsync();
        Assert.Equal("retrying", (string?)progress["status"]);
        Assert.Equal(1, (int?)progress["failed"]);

        filter.IsEnabled = false;
        using var repeated = await campaign.StaffClient.PostAsync(path, content: null, cancellation);

        Assert.Equal(HttpStatusCode.OK, repeated.StatusCode);
        Assert.Equal(1, (int?)(await repeated.ReadJsonAsync())["voided"]);
    }

    private sealed class UndoFailureFilter : IIncomingGrainCallFilter
    {
        public bool IsEnabled { get; set; } = true;

        public Task Invoke(IIncomingGrainCallContext context)
        {
            var isScan = context.MethodName == nameof(ICertificateGrain.ScanAsync);
            return IsEnabled && isScan && context.Request.GetArgument(0) is Scan { Type: TallyEventType.Undo }
                ? Task.FromException(new InvalidOperationException("The certificate is broken."))
                : context.Invoke();
        }
    }
}
