using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Tallying.Ticketing;

/// <inheritdoc cref="IScanGateway"/>
internal sealed class ScanGateway(GrainId id, Orleans.Runtime.Silo silo, IGrainFactory grains)
    : GrainService(id, silo, NullLoggerFactory.Instance),
        IScanGateway
{
    public Task PingAsync() => Task.CompletedTask;

    public Task<SyncOutcome> SyncAsync(Guid reader, SyncScans command, CancellationToken cancellationToken) =>
        grains.GetReaderGrain(reader).SyncAsync(command, cancellationToken);
}
