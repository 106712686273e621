using Orleans.Services;

namespace Actors.Tallying;

/// <summary>
/// A grain service on every silo that passes scans to a reader grain. An Orleans client sends a grain call through any
/// silo, but it can address a grain service on the silo of its choice.
/// </summary>
[Alias("actors.tallying.scan-gateway")]
public interface IScanGateway : IGrainService
{
    /// <summary>Does nothing. The response shows that the caller can reach this silo directly.</summary>
    [Alias("ping"), Idempotent]
    Task PingAsync();

    /// <summary>Calls <see cref="IReaderGrain.SyncAsync"/>, also if the reader has moved to another silo.</summary>
    [Alias("sync"), Idempotent]
    Task<SyncOutcome> SyncAsync(Guid reader, SyncScans command, CancellationToken cancellationToken);
}
