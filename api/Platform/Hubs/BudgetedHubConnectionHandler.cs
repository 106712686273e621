using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Protocol;

namespace Actors.Api.Hubs;

/// <summary>
/// Counts a hub connection in the <see cref="ConnectionLimiter"/>, and the bytes of its partly received message against
/// the <see cref="BodyBudget"/>. SignalR limits the size of each message, but not the total over all connections.
/// </summary>
internal sealed class BudgetedHubConnectionHandler<THub>(
    BodyBudget budget,
    ConnectionLimiter limiter,
    HubLifetimeManager<THub> lifetimeManager,
    IHubProtocolResolver protocolResolver,
    IOptions<HubOptions> globalHubOptions,
    IOptions<HubOptions<THub>> hubOptions,
    ILoggerFactory loggerFactory,
    IUserIdProvider userIdProvider,
    IServiceScopeFactory scopeFactory
)
    : HubConnectionHandler<THub>(
        lifetimeManager,
        protocolResolver,
        globalHubOptions,
        hubOptions,
        loggerFactory,
        userIdProvider,
        scopeFactory
    )
    where THub : Hub
{
    public override async Task OnConnectedAsync(ConnectionContext connection)
    {
        var http = connection.GetHttpContext()!;
        var subject = (HubSubject)http.Items[typeof(HubSubject)]!;
        var transport = connection.Transport;
        if (!limiter.TryAdd(subject))
        {
            await RefuseAsync(transport.Output);
            return;
        }

        try
        {
            using var lease = new BodyLease(budget, http);
            connection.Transport = new DuplexPipe(new BudgetedReader(transport.Input, lease), transport.Output);
            await base.OnConnectedAsync(connection);
        }
        finally
        {
            limiter.Remove(subject);
        }
    }

    /// <summary>Answers the handshake with an error, which makes a client's attempt to connect fail.</summary>
    private static async Task RefuseAsync(PipeWriter output)
    {
        var error = $"{Problem.Busy.Code}: Too many connections are open. Close some, or try again later.";
        HandshakeProtocol.WriteResponseMessage(new HandshakeResponseMessage(error), output);
        await output.FlushAsync(CancellationToken.None);
    }

    private sealed record DuplexPipe(PipeReader Input, PipeWriter Output) : IDuplexPipe;

    private sealed class BudgetedReader(PipeReader input, BodyLease lease) : PipeReader
    {
        private ReadResult _lastResult;

        public override async ValueTask<ReadResult> ReadAsync(CancellationToken cancellationToken = default) =>
            ChargeToBudget(await input.ReadAsync(cancellationToken));

        public override bool TryRead(out ReadResult result)
        {
            if (!input.TryRead(out result))
            {
                return false;
            }

            result = ChargeToBudget(result);
            return true;
        }

        public override void AdvanceTo(SequencePosition consumed) => AdvanceTo(consumed, consumed);

        public override void AdvanceTo(SequencePosition consumed, SequencePosition examined)
        {
            lease.SetHeldBytes(_lastResult.Buffer.Slice(consumed).Length);
            input.AdvanceTo(consumed, examined);
        }

        public override void CancelPendingRead() => input.CancelPendingRead();

        public override void Complete(Exception? exception = null) => input.Complete(exception);

        private ReadResult ChargeToBudget(ReadResult result)
        {
            try
            {
                lease.SetHeldBytes(result.Buffer.Length);
            }
            catch (ProblemException exception)
            {
                // SignalR closes the connection and sends the message of a HubException as the reason.
                input.AdvanceTo(result.Buffer.End);
                throw HubProblems.CreateException(exception.Problem, exception.Detail);
            }

            _lastResult = result;
            return result;
        }
    }
}
