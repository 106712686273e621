using Actors.Api.Limits;

namespace Actors.Tallying.Tests.Api;

/// <summary>Tests the queue of ticket files, while a gate holds the file that is being drawn.</summary>
public sealed class TicketFileQueueTests(TallyApi api) : IClassFixture<TallyApi>
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("ticket.pdf")]
    [InlineData("ticket.pkpass")]
    public async Task Download_ManyTimesForOneTicket_IsRefusedWhileOtherTicketsAreServed(string file)
    {
        using var campaign = await api.NewCampaignAsync();
        var greedy = await TestTicket.IssueAsync(campaign, "Mallory");
        var honest = await TestTicket.IssueAsync(campaign, "Ada");
        var isHeld = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var gate = new ManualResetEventSlim();
        var limiter = api.Services.GetRequiredService<TicketFileLimiter>();
        var holder = Task.Run(
            () => limiter.RunAsync(new QueueCaller("gate"), Guid.Empty, Hold, Cancellation),
            Cancellation
        );
        await isHeld.Task;

        var flood = Enumerable.Range(0, 12).Select(_ => GetStatusAsync(greedy.GetFileUrl(file))).ToList();
        var other = GetStatusAsync(honest.GetFileUrl("ticket.pdf"));
        try
        {
            var first = await Task.WhenAny(flood).WaitAsync(Poll.Timeout, Cancellation);
            Assert.Equal(HttpStatusCode.ServiceUnavailable, await first);
        }
        finally
        {
            gate.Set();
            await holder;
            await Task.WhenAll(flood);
        }

        Assert.Equal(HttpStatusCode.OK, await other);

        bool Hold()
        {
            isHeld.SetResult();
            return gate.Wait(Timeout.Infinite, Cancellation);
        }

        async Task<HttpStatusCode> GetStatusAsync(Uri url)
        {
            using var response = await campaign.AnonymousClient.GetAsync(url, Cancellation);
            return response.StatusCode;
        }
    }
}
