namespace Actors.Privacy;

/// <summary>Registers the backups of a cluster together with their list of erasures.</summary>
public static class ErasureListExtensions
{
    /// <inheritdoc cref="BackupServiceCollectionExtensions.AddClusterBackups"/>
    public static IServiceCollection AddClusterBackupsWithErasures(
        this IServiceCollection services,
        BackupOptions options,
        string connectionString,
        bool isSilo
    )
    {
        services.AddClusterBackups(options, connectionString, isSilo);
        services.AddSingleton<ErasureExporter>();
        services.AddSingleton<IErasureSource>(provider => provider.GetRequiredService<ErasureExporter>());
        return options.HasFolder(connectionString) ? services.AddHostedService<ErasureListJob>() : services;
    }
}
