using System.Net.Sockets;

namespace Actors.ApiKit;

/// <summary>A POST request on a dedicated connection, whose body never ends.</summary>
internal sealed class UnfinishedRequest : IDisposable
{
    private readonly TcpClient _client = new();

    private UnfinishedRequest() { }

    /// <summary>Completes with the status code when the API responds.</summary>
    public Task<HttpStatusCode> ResponseStatus { get; private set; } = null!;

    /// <summary>Sends the headers and the first <paramref name="sentBytes"/> bytes of the body.</summary>
    /// <param name="declaredBytes">The Content-Length, or null for a chunked body.</param>
    public static async Task<UnfinishedRequest> StartAsync(
        Uri address,
        int? declaredBytes,
        int sentBytes,
        string? token = null
    )
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        var head = new StringBuilder($"POST {address.PathAndQuery} HTTP/1.1\r\nHost: a\r\n");
        head.Append("Content-Type: application/json\r\n");
        head.Append(token is null ? "" : $"Authorization: Bearer {token}\r\n");
        head.Append(
            declaredBytes is null
                ? $"Transfer-Encoding: chunked\r\n\r\n{sentBytes:x}\r\n"
                : $"Content-Length: {declaredBytes}\r\n\r\n"
        );
        head.Append(' ', sentBytes);

        var request = new UnfinishedRequest();
        await request._client.ConnectAsync(address.Host, address.Port, cancellationToken);
        await request._client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(head.ToString()), cancellationToken);
        request.ResponseStatus = request.ReadStatusAsync(cancellationToken);
        return request;
    }

    public void Dispose() => _client.Dispose();

    private async Task<HttpStatusCode> ReadStatusAsync(CancellationToken cancellationToken)
    {
        var start = new byte["HTTP/1.1 200".Length];
        await _client.GetStream().ReadExactlyAsync(start, cancellationToken);
        return (HttpStatusCode)int.Parse(start.AsSpan(^3), CultureInfo.InvariantCulture);
    }
}
