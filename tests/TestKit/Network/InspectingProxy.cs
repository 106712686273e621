using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;

namespace Actors.TestKit;

/// <summary>A forward proxy that ends each TLS tunnel itself, and answers the request inside it with 201.</summary>
public sealed class InspectingProxy : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly SslStreamCertificateContext? _certificate;
    private readonly int _status;

    /// <param name="status">The proxy's own answer to every request.</param>
    public InspectingProxy(SslStreamCertificateContext? certificate = null, int status = 200)
    {
        _certificate = certificate;
        _status = status;
        _listener.Start();
        _ = ServeAsync();
    }

    public string HostAndPort => $"{_listener.LocalEndpoint}";

    /// <summary>The request lines and headers received so far.</summary>
    public ConcurrentQueue<string> Lines { get; } = [];

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync()
    {
        while (true)
        {
            try
            {
                using var client = await _listener.AcceptTcpClientAsync();
                await AnswerAsync(client.GetStream());
            }
            catch (Exception exception) when (exception is IOException or AuthenticationException)
            {
                // The client has rejected the certificate.
            }
            catch (Exception exception) when (exception is SocketException or InvalidOperationException)
            {
                return;
            }
        }
    }

    private async Task AnswerAsync(Stream stream)
    {
        const string close = "Content-Length: 0\r\nConnection: close\r\n";
        if (_status != 200)
        {
            await RespondAsync(stream, $"{_status} No\r\nProxy-Authenticate: Basic realm=\"town\"\r\n{close}");
            return;
        }

        await RespondAsync(stream, "200 OK\r\n");
        await using var tls = new SslStream(stream);
        await tls.AuthenticateAsServerAsync(
            new SslServerAuthenticationOptions { ServerCertificateContext = _certificate }
        );
        await RespondAsync(tls, $"201 Created\r\n{close}");
        // Closing with an unread body would reset the connection.
        await tls.CopyToAsync(Stream.Null);
    }

    private async Task RespondAsync(Stream stream, string response)
    {
        using var reader = new StreamReader(stream, leaveOpen: true);
        while (await reader.ReadLineAsync() is { Length: > 0 } line)
        {
            Lines.Enqueue(line);
        }

        await stream.WriteAsync(Encoding.ASCII.GetBytes($"HTTP/1.1 {response}\r\n"));
    }
}
