namespace Actors.Storage;

/// <summary>
/// The base class for data migrations that run once per database, before the process accepts requests.
/// </summary>
/// <param name="completedSetting">The key in <see cref="SettingStore"/> under which completion is recorded.</param>
public abstract class StartupMigration(SettingStore settings, string completedSetting) : IHostedLifecycleService
{
    /// <summary>Migrates the data. Must be idempotent, because several processes may run it at once.</summary>
    public abstract Task MigrateAsync(CancellationToken cancellationToken);

    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        if (await settings.ReadAsync(completedSetting, cancellationToken) is not null)
        {
            return;
        }

        await MigrateAsync(cancellationToken);
        await settings.GetOrCreateAsync(completedSetting, () => [1], cancellationToken);
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
