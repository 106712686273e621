using System.Collections.Concurrent;

namespace Actors.Printing.Tests.Simulation;

/// <summary>
/// Notes the calls between terminals' grains and their connections. The clock cannot see what is under way on a socket,
/// so a device waits until it has received what was sent.
/// </summary>
internal sealed class TerminalTraffic(TimeProvider time) : IOutgoingGrainCallFilter
{
    private readonly ConcurrentDictionary<GrainId, Connection> _connections = new();

    /// <summary>Begins the record of a terminal's next connection.</summary>
    public Connection Expect(GrainId terminal) => _connections[terminal] = new();

    public async Task Invoke(IOutgoingGrainCallContext context)
    {
        var sentAt = time.GetUtcNow();
        var argument = context.Request.GetArgumentCount() > 0 ? context.Request.GetArgument(0) : null;
        var token = (argument as QrTokenPush)?.Token ?? (argument as PendingItemsPush)?.Token;
        if (token is not null && _connections.TryGetValue(context.SourceId ?? default, out var receiver))
        {
            receiver.QrToken = token.Text;
        }

        await context.Invoke();
        if (!_connections.TryGetValue(context.TargetId, out var connection))
        {
            return;
        }

        if (argument is ConnectTerminal connect && context.Result is ConnectOutcome { Status: ConnectStatus.Connected })
        {
            connection.Id = connect.Connection;
            connection.RenewedAt = sentAt;
        }
        else if (argument is RenewTerminalConnection renew && renew.Connection == connection.Id)
        {
            connection.RenewedAt = sentAt;
        }
        else if (context.MethodName is nameof(ITerminalGrain.DisconnectAsync) && connection.Id.Equals(argument))
        {
            connection.HasEnded = true;
        }
    }

    internal sealed class Connection
    {
        public Guid Id { get; set; }

        public DateTimeOffset RenewedAt { get; set; }

        /// <summary>The last QR token that the grain has pushed.</summary>
        public string QrToken { get; set; } = "";

        public bool HasEnded { get; set; }
    }
}
