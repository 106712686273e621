namespace Actors.Storage;

/// <summary>Registers the backups that Actors makes every night, before an upgrade and on request.</summary>
public static class BackupServiceCollectionExtensions
{
    private static readonly TimeSpan s_siloDelay = TimeSpan.FromMinutes(15);

    /// <summary>Adds the backups of a PostgreSQL database. It needs an <see cref="IErasureSource"/>.</summary>
    /// <param name="isSilo">
    /// A silo makes the nightly backup only if no API process does, because the console cannot read a silo's folder.
    /// </param>
    public static IServiceCollection AddClusterBackups(
        this IServiceCollection services,
        BackupOptions options,
        string connectionString,
        bool isSilo
    )
    {
        services.AddBackupMaker(connectionString).AddSingleton<BackupCatalog, ClusterBackupCatalog>();
        if (isSilo)
        {
            services.AddSingleton(new NightlyBackup.Standby(s_siloDelay));
        }

        return options.HasFolder(connectionString) ? services.AddHostedService<NightlyBackup>() : services;
    }

    internal static IServiceCollection AddEmbeddedBackups(this IServiceCollection services) =>
        services
            .AddBackupMaker(connectionString: null)
            .AddSingleton<BackupCatalog, EmbeddedBackupCatalog>()
            .AddHostedService<NightlyBackup>();

    private static IServiceCollection AddBackupMaker(this IServiceCollection services, string? connectionString) =>
        services
            .AddSingleton(provider => CreateSource(provider, connectionString))
            .AddSingleton(CreateWriter)
            .AddSingleton(CreateFolder)
            .AddSingleton<BackupMaker>()
            .AddSingleton<UpgradeBackup>();

    private static BackupSource CreateSource(IServiceProvider provider, string? connectionString)
    {
        var modules = provider.GetServices<ModuleSchema>().ToList();
        var data = provider.GetRequiredService<DataOptions>();
        return new(modules, data.FullPath, connectionString, UploadStorage.Find(modules)?.GetFolder(provider))
        {
            WorkRoot = provider.GetRequiredService<BackupOptions>().GetWorkRoot(data, connectionString),
        };
    }

    private static BackupWriter CreateWriter(IServiceProvider provider)
    {
        var options = provider.GetRequiredService<BackupOptions>();
        return new(
            provider.GetRequiredService<BackupSource>(),
            options.Passphrase,
            provider.GetRequiredService<SecretsOptions>(),
            provider.GetRequiredService<TimeProvider>()
        )
        {
            KeyDerivationCost = options.KeyDerivationCost,
        };
    }

    private static BackupFolder CreateFolder(IServiceProvider provider) =>
        new(
            provider.GetRequiredService<BackupOptions>(),
            provider.GetRequiredService<DataOptions>(),
            provider.GetRequiredService<TimeProvider>()
        )
        {
            LocalFolder = provider.GetRequiredService<BackupSource>().WorkRoot,
        };
}
