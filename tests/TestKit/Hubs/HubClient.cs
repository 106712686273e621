using System.Net.WebSockets;
using System.Threading.Channels;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;

namespace Actors.TestKit;

/// <summary>A page's connection to a hub, for tests and load: SignalR's own client over a websocket, without negotiation.</summary>
public sealed class HubClient : IAsyncDisposable
{
    private const string Closing = "The server closed the connection with the following error: ";

    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(4);

    private static readonly string[] s_methods =
    [
        "Cancelled",
        "Command",
        "Configuration",
        "Conflict",
        "Counters",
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
        // the server wants to know whether somebody is there
        connection.On("Alive", static () => true);
        foreach (var method in s_methods)
        {
            connection.On<JsonElement>(method, argument => _events.Writer.TryWrite(new(method, argument)));
        }

        connection.Closed += failure =>
        {
            Reason = failure is HubException { Message: var words }
                ? words.Replace(Closing, "", StringComparison.Ordinal)
                : null;
            _events.Writer.TryComplete();
            return Task.CompletedTask;
        };
    }

    /// <summary>What the server sent, in order; complete when the connection has ended.</summary>
    public ChannelReader<HubEvent> Events => _events.Reader;

    /// <summary>Why the server ended the connection, when it said so.</summary>
    public string? Reason { get; private set; }

    /// <summary>Connects.</summary>
    /// <param name="address">The hub's address, with its query.</param>
    /// <param name="cancellationToken">Ends the attempt.</param>
    /// <param name="dial">Opens the websocket; null for one of the system's, not a test server's.</param>
    public static async Task<HubClient> ConnectAsync(
        Uri address,
        CancellationToken cancellationToken,
        Func<Uri, CancellationToken, Task<WebSocket>>? dial = null
    )
    {
        var connection = new HubConnectionBuilder()
            .WithUrl(address, HttpTransportType.WebSockets, options =>
            {
                options.SkipNegotiation = true;
                options.WebSocketFactory = dial is null
                    ? null
                    : async (context, cancelled) => await dial(context.Uri, cancelled);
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

    /// <summary>Calls a method and returns its result; a refusal is a <see cref="HubException"/> with the server's words.</summary>
    public async Task<JsonElement> InvokeAsync(
        string method,
        CancellationToken cancellationToken,
        params object?[] arguments
    ) =>
        await _connection
            .InvokeCoreAsync<JsonElement?>(method, arguments, cancellationToken)
            .WaitAsync(s_patience, cancellationToken)
        ?? default;

    /// <summary>Ends the connection.</summary>
    public ValueTask DisposeAsync() => _connection.DisposeAsync();
}
