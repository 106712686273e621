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
        if (argument is Push push && _connections.TryGetValue(context.SourceId ?? default, out var receiver))
        {
            receiver.Record(push);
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
        public string QrToken { get; private set; } = "";

        public bool HasEnded { get; set; }

        /// <summary>The jobs and badges that the grain has pushed, each with the IDs of its prints.</summary>
        public ConcurrentDictionary<string, List<string>> Jobs { get; } = new();

        /// <summary>The set of jobs whose cancellation the grain has pushed.</summary>
        public ConcurrentDictionary<string, bool> Cancelled { get; } = new();

        /// <summary>The jobs that must arrive. The API drops one that is cancelled before it is on the socket.</summary>
        public IEnumerable<string> WantedJobs => Jobs.Keys.Except(Cancelled.Keys);

        public void Record(Push push)
        {
            var token = (push as QrTokenPush)?.Token ?? (push as PendingItemsPush)?.Token;
            QrToken = token?.Text ?? QrToken;
            if (push is JobCancelledPush cancelled)
            {
                Cancelled[$"{cancelled.Item}"] = true;
            }
            else if (push is PendingItemsPush pending)
            {
                foreach (var job in pending.Items.Where(item => item.Command is null))
                {
                    Jobs.TryAdd($"{job.Id}", [.. job.Files.Select(file => $"{file.Print}")]);
                }
            }
        }
    }
}
