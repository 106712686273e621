using System.Collections.Concurrent;
using System.Net.Sockets;

namespace Actors.SystemTests.Printing;

/// <summary>
/// Passes IMAP on to a local server. It counts and drops connections, and can refuse to fetch emails.
/// </summary>
internal sealed class ImapRelay : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, port: 0);
    private readonly ConcurrentQueue<TcpClient> _clients = new();
    private readonly int _serverPort;
    private int _refusalCount;

    public ImapRelay(int serverPort)
    {
        _serverPort = serverPort;
        _listener.Start();
        _ = AcceptAsync();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public int ConnectionCount => _clients.Count;

    /// <summary>The answer to each FETCH after its tag, or null to pass it on.</summary>
    public string? FetchRefusal { get; set; }

    public int RefusalCount => Volatile.Read(ref _refusalCount);

    public void DropConnections()
    {
        foreach (var client in _clients)
        {
            client.Dispose();
        }
    }

    public void Dispose()
    {
        _listener.Dispose();
        DropConnections();
    }

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                var client = await _listener.AcceptTcpClientAsync();
                _clients.Enqueue(client);
                _ = RelayAsync(client);
            }
        }
        catch (Exception exception) when (exception is SocketException or InvalidOperationException)
        {
            // The test has ended.
        }
    }

    private async Task RelayAsync(TcpClient client)
    {
        using var server = new TcpClient();
        await server.ConnectAsync(IPAddress.Loopback, _serverPort);
        var toClient = client.GetStream();
        var toServer = server.GetStream();
        await Task.WhenAny(toServer.CopyToAsync(toClient), RelayCommandsAsync(toClient, toServer));
        client.Dispose();
    }

    private async Task RelayCommandsAsync(Stream client, Stream server)
    {
        using var commands = new StreamReader(client, Encoding.Latin1, leaveOpen: true);
        while (await commands.ReadLineAsync() is { } command)
        {
            if (FetchRefusal is { } refusal && command.Split(' ') is [var tag, "UID", "FETCH", ..])
            {
                Interlocked.Increment(ref _refusalCount);
                await client.WriteAsync(Encoding.Latin1.GetBytes($"{tag} {refusal}\r\n"));
            }
            else
            {
                await server.WriteAsync(Encoding.Latin1.GetBytes($"{command}\r\n"));
            }
        }
    }
}
