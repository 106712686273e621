namespace Actors;

/// <summary>A one-time migration of data that 0.1.0 silos keep creating during a rolling upgrade.</summary>
/// <remarks>
/// It cannot run at startup, so a <see cref="ClusterJob"/> runs it instead. Such a job runs only in the oldest active
/// silo, so it starts when all 0.1.0 silos have stopped or are stopping. A second pass, at least 30 minutes later, adds
/// the last data that those silos created.
/// </remarks>
/// <param name="startedSetting">The name of the setting that stores the time of the first pass.</param>
/// <param name="completedSetting">The name of the setting that marks the migration as complete.</param>
internal abstract class RollingMigration(
    SettingStore settings,
    TimeProvider time,
    string startedSetting,
    string completedSetting
)
{
    /// <summary>
    /// How long a 0.1.0 silo may take to shut down. The last pass runs at least this long after the first.
    /// </summary>
    private static readonly TimeSpan s_maxSiloShutdownDuration = TimeSpan.FromMinutes(30);

    /// <summary>Runs a pass. Does nothing once the migration is complete.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(completedSetting, cancellationToken) is not null)
        {
            return;
        }

        var now = time.GetUtcNow();
        var started = await settings.GetOrCreateAsync(
            startedSetting,
            () => BitConverter.GetBytes(now.UtcTicks),
            cancellationToken
        );
        await MigrateAsync(now, cancellationToken);

        var startedAt = new DateTimeOffset(BitConverter.ToInt64(started, startIndex: 0), TimeSpan.Zero);
        if (now - startedAt >= s_maxSiloShutdownDuration)
        {
            await settings.GetOrCreateAsync(completedSetting, () => [1], cancellationToken);
        }
    }

    /// <summary>Migrates all existing data. It must be idempotent.</summary>
    protected abstract Task MigrateAsync(DateTimeOffset now, CancellationToken cancellationToken);
}
