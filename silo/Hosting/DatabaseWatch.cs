using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Runtime.Services;
using Orleans.Services;

namespace Actors.Silo.Hosting;

/// <summary>
/// Stops a silo that alone has lost the database. Silos watch only each other: it would keep its grains, and fail every
/// write of theirs. Where nobody reaches the database all stay.
/// </summary>
internal sealed partial class DatabaseWatch(
    PostgresDatabase database,
    DatabaseWitnessClient witnesses,
    IClusterMembershipService membership,
    ILocalSiloDetails self,
    IHostApplicationLifetime lifetime,
    ILogger<DatabaseWatch> logger
) : BackgroundService
{
    private static readonly TimeSpan s_interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    private long _seenAt;

    /// <summary>Whether the last check succeeded, which was a moment ago.</summary>
    public bool SeesDatabase => TimeProvider.System.GetElapsedTime(Volatile.Read(ref _seenAt)) < s_interval * 2.5;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // the silo has just entered itself there; its start before that may have taken longer than the patience
        Volatile.Write(ref _seenAt, TimeProvider.System.GetTimestamp());
        using var timer = new PeriodicTimer(s_interval, TimeProvider.System);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (await IsDoneAsync(ReachesAsync(stoppingToken)))
            {
                Volatile.Write(ref _seenAt, TimeProvider.System.GetTimestamp());
            }
            else if (TimeProvider.System.GetElapsedTime(_seenAt) >= s_patience && await AnotherSeesItAsync())
            {
                LogAlone(logger, database.Health.Problem);
                ProcessEnd.Begin(lifetime);
                return;
            }
        }
    }

    /// <summary>By the connections of the list of silos: those for writes wait for whoever holds a lock, at all silos in turn.</summary>
    private async Task<bool> ReachesAsync(CancellationToken cancellationToken)
    {
        await using var ask = database.Membership.CreateCommand("SELECT 1");
        await ask.ExecuteScalarAsync(cancellationToken);
        return true;
    }

    private async Task<bool> AnotherSeesItAsync()
    {
        var others = membership
            .CurrentSnapshot.Members.Values.Where(member =>
                member.Status is SiloStatus.Active && !member.SiloAddress.Equals(self.SiloAddress)
            )
            .Select(member => member.SiloAddress)
            .ToImmutableArray();
        return (await Task.WhenAll(others.Select(silo => IsDoneAsync(witnesses.AskAsync(silo))))).Contains(true);
    }

    private static async Task<bool> IsDoneAsync(Task<bool> answer)
    {
        try
        {
            return await answer.WaitAsync(s_interval, TimeProvider.System);
        }
#pragma warning disable CA1031 // whatever it was, there is no good answer
        catch (Exception)
#pragma warning restore CA1031
        {
            return false;
        }
    }

    [LoggerMessage(
        Level = LogLevel.Critical,
        Message = "This silo has lost the database, which others reach: it stops, and whatever starts it may start it again. {Problem}"
    )]
    private static partial void LogAlone(ILogger logger, string? problem);
}

/// <summary>Tells the other silos whether this one reaches the database; one on each silo.</summary>
[Alias("actors.database-witness")]
internal interface IDatabaseWitness : IGrainService
{
    [Alias("sees-database")]
    Task<bool> SeesDatabaseAsync();
}

/// <inheritdoc cref="IDatabaseWitness"/>
internal sealed class DatabaseWitness(GrainId id, Orleans.Runtime.Silo silo, DatabaseWatch watch)
    : GrainService(id, silo, NullLoggerFactory.Instance),
        IDatabaseWitness
{
    public Task<bool> SeesDatabaseAsync() => Task.FromResult(watch.SeesDatabase);
}

/// <summary>Asks another silo.</summary>
internal sealed class DatabaseWitnessClient(IServiceProvider services) : GrainServiceClient<IDatabaseWitness>(services)
{
    public Task<bool> AskAsync(SiloAddress silo) => GetGrainService(silo).SeesDatabaseAsync();
}
