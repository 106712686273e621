using Orleans.Runtime.Services;

namespace Actors.Silo.Hosting;

/// <summary>Calls the <see cref="IDatabaseWitness"/> of a specific silo.</summary>
internal sealed class DatabaseWitnessClient(IServiceProvider services) : GrainServiceClient<IDatabaseWitness>(services)
{
    public Task<bool> CanReachDatabaseAsync(SiloAddress silo) => GetGrainService(silo).CanReachDatabaseAsync();
}
