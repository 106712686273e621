using System.Net.Sockets;
using System.Threading.Channels;

namespace Actors.ApiKit;

/// <summary>
/// A fake document converter. It automatically answers requests for its list of formats. The test itself must answer
/// each conversion request.
/// </summary>
internal sealed class ManualConverter : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Channel<TcpClient> _pendingConversions = Channel.CreateUnbounded<TcpClient>();
    private readonly CancellationTokenSource _stopSource = new();
    private readonly byte[] _listResponse;
    private readonly Task _listenTask;

    /// <param name="list">The response to a request for the list of formats.</param>
    public ManualConverter(string list = "gif gray")
    {
        _listResponse = Encoding.ASCII.GetBytes($"{list.Length}\n{list}");
        _listener.Start();
        _listenTask = ListenAsync(_stopSource.Token);
    }

    /// <summary>The command-line argument that makes an API process use this converter.</summary>
    public string CommandLineArgument => $"--Print:Converter={_listener.LocalEndpoint}";

    /// <summary>Returns the connection of the next conversion request.</summary>
    public Task<TcpClient> AcceptConversionAsync()
    {
        var cancellationToken = TestContext.Current.CancellationToken;
        return _pendingConversions
            .Reader.ReadAsync(cancellationToken)
            .AsTask()
            .WaitAsync(Poll.Timeout, cancellationToken);
    }

    public async ValueTask DisposeAsync()
    {
        await _stopSource.CancelAsync();
        await _listenTask.WaitAsync(CancellationToken.None);
        _listener.Dispose();
        _stopSource.Dispose();
        while (_pendingConversions.Reader.TryRead(out var connection))
        {
            connection.Dispose();
        }
    }

    private async Task ListenAsync(CancellationToken cancellationToken)
    {
        try
        {
            while (true)
            {
                var connection = await _listener.AcceptTcpClientAsync(cancellationToken);
                using var reader = new StreamReader(connection.GetStream(), leaveOpen: true);
                if (await reader.ReadLineAsync(cancellationToken) is "list")
                {
                    await connection.GetStream().WriteAsync(_listResponse, cancellationToken);
                    connection.Dispose();
                }
                else
                {
                    await _pendingConversions.Writer.WriteAsync(connection, cancellationToken);
                }
            }
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The converter was disposed.
        }
    }
}
