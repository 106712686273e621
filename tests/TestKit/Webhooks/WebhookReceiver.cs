using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.TestKit;

/// <summary>An HTTP server that receives and records webhooks.</summary>
public sealed class WebhookReceiver : IAsyncDisposable
{
    private readonly Channel<ReceivedWebhook> _posts = Channel.CreateUnbounded<ReceivedWebhook>();
    private readonly WebApplication _app = LoopbackServer.Create();

    public string Url => $"{_app.Urls.Single()}/in";

    /// <summary>The status code for subsequent requests, or null to never respond.</summary>
    public int? ResponseStatusCode { get; set; } = StatusCodes.Status204NoContent;

    /// <summary>The number of received webhooks that <see cref="WaitForNextWebhookAsync"/> has not returned yet.</summary>
    public int UnreadCount => _posts.Reader.Count;

    public static async Task<WebhookReceiver> StartAsync()
    {
        var receiver = new WebhookReceiver();
        receiver._app.MapPost("/in", receiver.ReceiveAsync);
        await receiver._app.StartAsync();
        return receiver;
    }

    public Task<ReceivedWebhook> WaitForNextWebhookAsync() =>
        _posts.Reader.ReadAsync().AsTask().WaitAsync(TimeSpan.FromMinutes(1));

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task ReceiveAsync(HttpContext http)
    {
        using var body = new StreamReader(http.Request.Body);
        var headers = http.Request.Headers;
        var status = ResponseStatusCode;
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
