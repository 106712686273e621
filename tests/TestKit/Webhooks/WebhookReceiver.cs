using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.TestKit;

/// <summary>An HTTP server that receives and records webhooks.</summary>
public sealed class WebhookReceiver : IAsyncDisposable
{
    private readonly Channel<WebhookPost> _posts = Channel.CreateUnbounded<WebhookPost>();
    private readonly WebApplication _app = LoopbackServer.Create();

    public string Url => $"{_app.Urls.Single()}/in";

    /// <summary>The status code for subsequent requests, or null to never respond.</summary>
    public int? Status { get; set; } = StatusCodes.Status204NoContent;

    /// <summary>The number of received webhooks that <see cref="NextAsync"/> has not returned yet.</summary>
    public int UnreadCount => _posts.Reader.Count;

    public static async Task<WebhookReceiver> StartAsync()
    {
        var receiver = new WebhookReceiver();
        receiver._app.MapPost("/in", receiver.ReceiveAsync);
        await receiver._app.StartAsync();
        return receiver;
    }

    public Task<WebhookPost> NextAsync() => _posts.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1));

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task ReceiveAsync(HttpContext http)
    {
        using var body = new StreamReader(http.Request.Body);
        var headers = http.Request.Headers;
        var status = Status;
        _posts.Writer.TryWrite(
            new(
                headers["webhook-id"]!,
                headers["webhook-timestamp"]!,
                headers["webhook-signature"]!,
                await body.ReadToEndAsync(http.RequestAborted)
            )
        );
        http.Response.Headers.Location = Url;
        http.Response.StatusCode = status ?? await new TaskCompletionSource<int>().Task.WaitAsync(http.RequestAborted);
    }
}
