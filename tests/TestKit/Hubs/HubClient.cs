using System.Net.WebSockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;

namespace Actors.TestKit;

/// <summary>A SignalR client for tests and benchmarks. It connects over a WebSocket, without negotiation.</summary>
public sealed class HubClient : IAsyncDisposable
{
    private const string CloseMessagePrefix = "The server closed the connection with the following error: ";

    private static readonly TimeSpan s_timeout = TimeSpan.FromMinutes(4);

    private static readonly string[] s_clientMethods =
    [
        "Cancelled",
        "Command",
        "Configuration",
        "Conflict",
        "Counters",
        "Devices",
        "Events",
        "Job",
        "Missed",
        "Notification",
        "Removed",
        "State",
        "Token",
        "Unread",
    ];

    private readonly HubConnection _connection;
    private readonly Channel<HubEvent> _events = Channel.CreateUnbounded<HubEvent>();

    private HubClient(HubConnection connection)
    {
        _connection = connection;
        // Respond to the hub's liveness check.
        connection.On("Alive", static () => true);
        foreach (var method in s_clientMethods)
        {
            connection.On<JsonElement>(method, argument => _events.Writer.TryWrite(new(method, argument)));
        }

        connection.Closed += exception =>
        {
            CloseReason = exception is HubException { Message: var message }
                ? message.Replace(CloseMessagePrefix, "", StringComparison.Ordinal)
                : null;
            _events.Writer.TryComplete();
            return Task.CompletedTask;
        };
    }

    /// <summary>The calls received from the hub, in order. Completes when the connection closes.</summary>
    public ChannelReader<HubEvent> Events => _events.Reader;

    /// <summary>The error with which the hub closed the connection, if any.</summary>
    public string? CloseReason { get; private set; }

    /// <summary>Connects to a hub.</summary>
    /// <param name="address">The hub's URL, including the query string.</param>
    /// <param name="cancellationToken">Cancels the attempt.</param>
    /// <param name="webSocketFactory">Opens the WebSocket, for example on a TestServer. Null uses the network.</param>
    public static async Task<HubClient> ConnectAsync(
        Uri address,
        CancellationToken cancellationToken,
        Func<Uri, CancellationToken, Task<WebSocket>>? webSocketFactory = null
    )
    {
        var connection = new HubConnectionBuilder()
            .WithUrl(address, HttpTransportType.WebSockets, options =>
            {
                options.SkipNegotiation = true;
                options.WebSocketFactory = webSocketFactory is null
                    ? null
                    : async (context, cancelled) => await webSocketFactory(context.Uri, cancelled);
            })
            .Build();
        var client = new HubClient(connection);
        try
        {
            await connection.StartAsync(cancellationToken);
            return client;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    /// <summary>Invokes a hub method and returns its result.</summary>
    /// <exception cref="HubException">The hub rejected the call.</exception>
    public async Task<JsonElement> InvokeAsync(
        string method,
        CancellationToken cancellationToken,
        params object?[] arguments
    ) =>
        await _connection
            .InvokeCoreAsync<JsonElement?>(method, arguments, cancellationToken)
            .WaitAsync(s_timeout, cancellationToken)
        ?? default;

    /// <summary>Closes the connection.</summary>
    public ValueTask DisposeAsync() => _connection.DisposeAsync();
}
