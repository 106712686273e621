using System.Security.Cryptography;
using System.Threading.Channels;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Actors.TestKit;

/// <summary>Another system's HTTP server, which takes webhooks.</summary>
public sealed class WebhookReceiver : IAsyncDisposable
{
    private readonly Channel<WebhookPost> _posts = Channel.CreateUnbounded<WebhookPost>();
    private readonly WebApplication _app = LoopbackServer.Create();

    public string Url => $"{_app.Urls.Single()}/in";

    /// <summary>What it answers from now on; null for no answer at all.</summary>
    public int? Status { get; set; } = StatusCodes.Status204NoContent;

    /// <summary>How many posts came that <see cref="NextAsync"/> has not returned.</summary>
    public int Unread => _posts.Reader.Count;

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
        var (headers, status) = (http.Request.Headers, Status);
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

/// <summary>A webhook as it arrived.</summary>
public sealed record WebhookPost(string Id, string Timestamp, string Signature, string Body)
{
    public string Type => (string)JsonNode.Parse(Body)!["type"]!;

    public JsonNode Data => JsonNode.Parse(Body)!["data"]!;

    public bool IsSignedWith(string secret) =>
        Signature
        == "v1,"
            + Convert.ToBase64String(
                HMACSHA256.HashData(
                    Convert.FromBase64String(secret["whsec_".Length..]),
                    Encoding.UTF8.GetBytes($"{Id}.{Timestamp}.{Body}")
                )
            );
}
