using Orleans.Services;

namespace Actors.Silo.Hosting;

/// <summary>A grain service on every silo that reports whether that silo can reach the database.</summary>
[Alias("actors.database-witness")]
internal interface IDatabaseWitness : IGrainService
{
    [Alias("sees-database"), Idempotent]
    Task<bool> CanReachDatabaseAsync();
}
