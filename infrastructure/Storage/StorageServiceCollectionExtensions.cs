using Actors.Importing;
using Actors.Jobs;
using Actors.Mail;
using Actors.Operations;
using Actors.Organisations;
using Microsoft.Extensions.Logging.Abstractions;

namespace Actors.Storage;

/// <summary>Registers the SQLite or PostgreSQL database and the shared stores, such as tokens and mail.</summary>
public static partial class StorageServiceCollectionExtensions
{
    /// <summary>Registers the embedded SQLite database. It is opened when the first store is resolved.</summary>
    /// <param name="exclusive">
    /// Whether to lock the data folder. Pass false for CLI commands that run alongside the API process.
    /// </param>
    public static IServiceCollection AddSqliteStorage(
        this IServiceCollection services,
        string dataPath,
        bool exclusive = true
    )
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton(provider =>
                SqliteDatabase.Open(
                    dataPath,
                    [.. provider.GetServices<ModuleSchema>()],
                    exclusive,
                    exclusive ? CreateUpgrader(provider, dataPath, connectionString: null) : null
                )
            )
            .AddSingleton(provider => new StorageHealth(provider.GetService<ILogger<StorageHealth>>()))
            .AddSingleton<OrleansDatabase>(provider => new SqliteOrleansDatabase(
                provider.GetRequiredService<SqliteDatabase>().StateFile,
                provider.GetRequiredService<StorageHealth>()
            ))
            .AddSingleton<Tables>(provider => new SqliteTables(
                provider.GetRequiredService<SqliteDatabase>().TablesConnectionString,
                provider.GetRequiredService<StorageHealth>()
            ))
            .AddSingleton<StorageScrubber>(provider => new SqliteScrubber(
                Path.GetFullPath(dataPath),
                (SqliteTables)provider.GetRequiredService<Tables>(),
                (SqliteOrleansDatabase)provider.GetRequiredService<OrleansDatabase>(),
                provider.GetRequiredService<JobRunStore>(),
                provider.GetRequiredService<DateGuard>(),
                provider.GetRequiredService<TimeProvider>(),
                provider.GetService<ILogger<StorageScrubber>>() ?? NullLogger<StorageScrubber>.Instance
            ))
            .AddSingleton(new ErasureFile(Path.Combine(dataPath, ErasureFile.DefaultName)))
            .AddSharedStores()
            .AddSingleton<IFileStore>(provider => new FolderFileStore(
                GetUploads(provider).GetFolder(provider) ?? Path.Combine(dataPath, FolderFileStore.DefaultFolderName)
            ));
    }

    /// <summary>Registers the cluster's PostgreSQL database. It is opened when the first store is resolved.</summary>
    /// <param name="connectionString">An Npgsql connection string, such as <c>Host=…;Database=…;Username=…</c>.</param>
    /// <param name="dataPath">This process's own data folder, in which incoming uploads are spooled.</param>
    /// <param name="cluster">See <see cref="PostgresOptions.Cluster"/>.</param>
    /// <param name="canUpgrade">Whether a database of an older version is upgraded, or else refused.</param>
    public static IServiceCollection AddPostgresStorage(
        this IServiceCollection services,
        string connectionString,
        string dataPath,
        string? cluster = null,
        bool canUpgrade = false
    )
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton(provider => new PostgresDatabase(
                new PostgresOptions
                {
                    ConnectionString = connectionString,
                    Modules = [.. provider.GetServices<ModuleSchema>()],
                    Cluster = cluster,
                    Upgrader = canUpgrade ? CreateUpgrader(provider, dataPath, connectionString) : null,
                    StartupTimeout = TimeSpan.FromMinutes(1),
                    StoppingToken = provider.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? default,
                    OnReplaced = () => ProcessShutdown.Begin(provider.GetService<IHostApplicationLifetime>()),
                },
                provider.GetService<ILogger<PostgresDatabase>>()
            ))
            .AddSingleton<OrleansDatabase, PostgresOrleansDatabase>()
            .AddHostedService<PostgresSignalRelay>()
            .AddSingleton<Tables, PostgresTables>()
            .AddSingleton<StorageScrubber>()
            .AddSingleton<MembershipCopyStore>()
            .AddSharedStores()
            .AddSingleton<IFileStore>(provider =>
            {
                var uploads = GetUploads(provider);
                return uploads.GetFolder(provider) is { } folder
                    ? new FolderFileStore(folder)
                    : new TableFileStore(
                        provider.GetRequiredService<Tables>(),
                        uploads,
                        dataPath,
                        provider.GetRequiredService<TimeProvider>()
                    );
            });
    }

    /// <summary>
    /// Adds the services that follow the epoch and the clock. Call it in processes that serve requests.
    /// </summary>
    public static IServiceCollection AddEpochAndClockMonitors(this IServiceCollection services) =>
        services.AddHostedService<EpochMonitor>().AddHostedService<ClockMonitor>();

    /// <summary>Adds the checks and backups of the embedded database. Call it in the process that serves it.</summary>
    public static IServiceCollection AddSqliteMaintenance(this IServiceCollection services) =>
        services
            .AddSingleton<SqliteIntegrityCheck>()
            .AddHostedService(provider => provider.GetRequiredService<SqliteIntegrityCheck>())
            .AddEmbeddedBackups();

    private static Action<string> CreateUpgradeLog(ILogger logger) => progress => LogUpgrade(logger, progress);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Progress}")]
    private static partial void LogUpgrade(ILogger logger, string progress);

    private static Upgrader CreateUpgrader(IServiceProvider provider, string dataPath, string? connectionString) =>
        new([.. provider.GetServices<ModuleSchema>()], provider.GetRequiredService<TimeProvider>())
        {
            Secrets = provider.GetService<SecretsOptions>() ?? new(),
            UploadFolder = UploadStorage.Find(provider.GetServices<ModuleSchema>())?.GetFolder(provider)
                ?? (connectionString is null ? Path.Combine(dataPath, FolderFileStore.DefaultFolderName) : null),
            Settings = provider.GetService<EffectiveSettings>(),
            Report = CreateUpgradeLog(provider.GetService<ILogger<Upgrader>>() ?? NullLogger<Upgrader>.Instance),
            BackUp = () => provider.GetService<UpgradeBackup>()?.Make(),
        };

    private static UploadStorage GetUploads(IServiceProvider provider) =>
        UploadStorage.Find(provider.GetServices<ModuleSchema>())
        ?? throw new InvalidOperationException("No module declares uploads in its schema.");

    private static IServiceCollection AddSharedStores(this IServiceCollection services) =>
        services
            .AddSingleton(provider => provider.GetRequiredService<Tables>().DatabaseWaits)
            .AddSingleton(provider => provider.GetRequiredService<Tables>().Signals)
            .AddSingleton<BulkWriteSize>()
            .AddSingleton<TokenStore>()
            .AddSingleton<SessionStore>()
            .AddSingleton<StaffAccountStore>()
            .AddSingleton<StaffLinkStore>()
            .AddSingleton<StaffPasswordStore>()
            .AddSingleton<StaffAccountDeleter>()
            .AddSingleton<FormerStaff>()
            .AddSingleton<StaffRecipients>()
            .AddSingleton<IMailFailureRecorder, StaffLinkFailures>()
            .AddSingleton<PasskeyStore>()
            .AddSingleton<AuditStore>()
            .AddSingleton<SettingStore>()
            .AddSingleton<ImportMemory>()
            .AddSingleton<EpochStore>()
            .AddSingleton<RestoreGate>()
            .AddSingleton<DateGuard>()
            .AddSingleton<DataLossTexts>()
            .AddSecretStores()
            .AddOrganisationStore()
            .AddSingleton<ProcessStore>()
            .AddSingleton<SkippedItemTracker>()
            .AddSingleton<JobRunStore>()
            .AddSingleton<MailStore>()
            .AddSingleton<MailErasureStore>()
            .AddSingleton<LeaseStore>();
}
