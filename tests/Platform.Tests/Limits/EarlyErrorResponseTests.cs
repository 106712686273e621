using System.Net.Sockets;

namespace Actors.Platform.Tests.Limits;

/// <summary>
/// Tests error responses that the API sends before it has received the whole request body. A client that reads only
/// after sending its whole body must still get the response.
/// </summary>
[Collection(BodyBudgetCollection.Name)]
public sealed class EarlyErrorResponseTests(BodyBudgetFixture server)
{
    private const int ChunkBytes = 1 << 20;
    private const int ChunkCount = 32;

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task ErrorResponse_WhileTheBodyIsStillBeingSent_CanBeReadAfterwards()
    {
        var api = server.Api;

        await AssertEarlyErrorIsReadableAsync(api, "/api/tokens", "application/json", isChunked: false, "HTTP/1.1 413");
        await AssertEarlyErrorIsReadableAsync(
            api,
            "/print/file/NOSUCH",
            "multipart/form-data; boundary=x",
            isChunked: false,
            "HTTP/1.1 404"
        );
        await AssertEarlyErrorIsReadableAsync(
            api,
            "/print/file/NOSUCH",
            "multipart/form-data; boundary=x",
            isChunked: true,
            "HTTP/1.1 404"
        );
        await AssertEarlyErrorIsReadableAsync(api, "/no/such/route", "text/plain", isChunked: false, "HTTP/1.1 404");
    }

    private static async Task AssertEarlyErrorIsReadableAsync(
        ApiServer api,
        string path,
        string type,
        bool isChunked,
        string expected
    )
    {
        using var client = new TcpClient();
        await client.ConnectAsync(api.BaseAddress.Host, api.BaseAddress.Port, Cancellation);
        var stream = client.GetStream();
        var length = isChunked
            ? "Transfer-Encoding: chunked"
            : string.Create(CultureInfo.InvariantCulture, $"Content-Length: {ChunkBytes * ChunkCount}");
        await WriteAsync(
            $"POST {path} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {ApiFactory.AdminToken}\r\n"
                + $"Content-Type: {type}\r\n{length}\r\n\r\n"
        );

        // Wait for the error response to arrive before sending the body, but leave it unread.
        var peeking = client.Client.ReceiveAsync(new byte[1], SocketFlags.Peek, Cancellation).AsTask();
        Assert.Equal(1, await peeking.WaitAsync(Poll.Timeout, Cancellation));
        var part = new byte[ChunkBytes];
        for (var i = 0; i < ChunkCount; i++)
        {
            await WriteAsync(isChunked ? $"{ChunkBytes:x}\r\n" : "");
            await stream.WriteAsync(part, Cancellation);
            await WriteAsync(isChunked ? "\r\n" : "");
        }

        await WriteAsync(isChunked ? "0\r\n\r\n" : "");
        using var reader = new StreamReader(stream);
        Assert.StartsWith(expected, await reader.ReadLineAsync(Cancellation), StringComparison.Ordinal);

        ValueTask WriteAsync(string text) => stream.WriteAsync(Encoding.ASCII.GetBytes(text), Cancellation);
    }
}
