using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Problems;

/// <summary>Tests what operators find in the log when a request fails because of an outage.</summary>
public sealed class OutageLoggingTests
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Request_DuringAnOutage_LogsAWarningThatNamesTheEndpoint()
    {
        var endpoint = new TimingOutEndpoint(_ => Task.CompletedTask);
        await using var server = await ApiServer.StartAsync(endpoint.AddTo);
        using var client = server.CreateClient();

        using var response = await client.GetAsync("/slow".ToUri(), Cancellation);

        await response.ShouldBeProblemAsync(HttpStatusCode.ServiceUnavailable, "unavailable");
        Assert.Contains("Warning: GET /slow could not be served.", server.Log, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Request_AbandonedDuringAnOutage_LogsNoError()
    {
        using var abandon = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        var endpoint = new TimingOutEndpoint(async http =>
        {
            await abandon.CancelAsync();
            await Eventually.TrueAsync(() => http.RequestAborted.IsCancellationRequested);
        });
        await using var server = await ApiServer.StartAsync(endpoint.AddTo);
        using var client = server.CreateClient();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => client.GetAsync("/slow".ToUri(), abandon.Token));
        await Eventually.TrueAsync(() => endpoint.IsCompleted);

        Assert.Contains("could not be served.", server.Log, StringComparison.Ordinal);
        Assert.DoesNotContain("Error: ", server.Log, StringComparison.Ordinal);
    }

    /// <summary>Handles the requests that match no route, and fails them like a grain call that times out.</summary>
    private sealed class TimingOutEndpoint(Func<HttpContext, Task> beforeTimeout) : IStartupFilter
    {
        public bool IsCompleted { get; private set; }

        public void AddTo(IServiceCollection services) => services.AddSingleton<IStartupFilter>(this);

        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                next(app);
                app.Run(HandleAsync);
            };

        private async Task HandleAsync(HttpContext http)
        {
            http.SetEndpoint(new Endpoint(requestDelegate: null, metadata: null, "GET /slow"));
            http.Response.OnCompleted(() =>
            {
                IsCompleted = true;
                return Task.CompletedTask;
            });
            await beforeTimeout(http);
            throw new TimeoutException();
        }
    }
}
