using System.Net.Sockets;
using Actors.Api.Limits;
using Actors.Api.Problems;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.Platform.Tests.Limits;

public sealed class BodyTimeoutTests
{
    private readonly FakeTimeProvider _clock = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(null, 30)]
    [InlineData(0L, 30)]
    [InlineData(1L << 20, 94)]
    [InlineData(256L << 20, 900)]
    public void GetTimeout_GrowsWithTheBodyLengthUpToAMaximum(long? length, int seconds) =>
        Assert.Equal(seconds, BodyTimeouts.GetTimeout(length).TotalSeconds);

    [Theory]
    [InlineData("Content-Length: 100\r\n\r\n{\"a\":")]
    [InlineData("Transfer-Encoding: chunked\r\n\r\n5\r\n{\"a\":\r\n")]
    public async Task Post_BodyThatNeverEnds_Returns408AndClosesTheConnection(string rest)
    {
        var timeoutStarted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var app = await StartAppAsync(timeoutStarted);
        using var client = new TcpClient();
        await client.ConnectAsync(IPAddress.Loopback, new Uri(app.Urls.Single()).Port, Cancellation);
        await client
            .GetStream()
            .WriteAsync(
                Encoding.ASCII.GetBytes(
                    $"POST /things HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n{rest}"
                ),
                Cancellation
            );
        await timeoutStarted.Task.WaitAsync(Cancellation);

        _clock.Advance(BodyTimeouts.GetTimeout(100));

        using var reader = new StreamReader(client.GetStream());
        Assert.StartsWith("HTTP/1.1 408", await reader.ReadLineAsync(Cancellation), StringComparison.Ordinal);
        var headers = new List<string>();
        while (await reader.ReadLineAsync(Cancellation) is { Length: > 0 } header)
        {
            headers.Add(header);
        }

        Assert.Contains("Connection: close", headers);
        Assert.Contains("Content-Type: application/problem+json", headers);
    }

    [Fact]
    public async Task Post_OnAReusedConnection_IsNotAffectedByTheEarlierRequestsTimeout()
    {
        await using var app = await StartAppAsync();
        using var client = new HttpClient { BaseAddress = new Uri(app.Urls.Single()) };
        for (var i = 0; i < 3; i++)
        {
            using var response = await client.PostAsync(
                new Uri("/things", UriKind.Relative),
                new StringContent("{\"a\":1}", Encoding.UTF8, "application/json"),
                Cancellation
            );
            Assert.Equal(HttpStatusCode.OK, response.StatusCode);
            _clock.Advance(BodyTimeouts.MaxTimeout);
        }
    }

    private async Task<WebApplication> StartAppAsync(TaskCompletionSource? timeoutStarted = null)
    {
        var builder = WebApplication.CreateSlimBuilder([
            "--urls=http://127.0.0.1:0",
            "--Logging:LogLevel:Default=Warning",
        ]);
        builder.Services.AddSingleton<TimeProvider>(_clock);
        builder.Services.AddProblems();
        var app = builder.Build();
        app.UseProblems();
        app.UseRouting();
        app.UseBodyTimeouts();
        app.Use(
            (context, next) =>
            {
                // UseBodyTimeouts has started its timer by now, so the test can advance the clock.
                timeoutStarted?.TrySetResult();
                return next(context);
            }
        );
        app.MapPost("/things", (Dictionary<string, int> body) => Results.Ok(body));
        await app.StartAsync(Cancellation);
        return app;
    }
}
