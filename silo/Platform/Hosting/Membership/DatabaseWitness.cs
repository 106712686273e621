using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Silo.Hosting;

/// <inheritdoc cref="IDatabaseWitness"/>
internal sealed class DatabaseWitness(GrainId id, Orleans.Runtime.Silo silo, DatabaseIsolationMonitor watch)
    : GrainService(id, silo, NullLoggerFactory.Instance),
        IDatabaseWitness
{
    public Task<bool> CanReachDatabaseAsync() => watch.CanReachDatabaseAsync();
}
