using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;

namespace Actors.Storage;

/// <summary>Registers a database, either SQLite or PostgreSQL, and all stores that use it.</summary>
internal static class StorageServiceCollectionExtensions
{
    /// <summary>Registers the embedded SQLite database. It is opened when the first store is resolved.</summary>
    /// <param name="exclusive">
    /// Whether to lock the data folder. Pass false for CLI commands that run alongside the serving process.
    /// </param>
    public static IServiceCollection AddSqliteStorage(
        this IServiceCollection services,
        string dataPath,
        bool exclusive = true
    )
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton(_ => SqliteDatabase.Open(dataPath, exclusive))
            .AddSingleton<OrleansDatabase>(provider => new SqliteOrleansDatabase(
                provider.GetRequiredService<SqliteDatabase>().StateFile
            ))
            .AddSingleton<Tables>(provider => new SqliteTables(
                provider.GetRequiredService<SqliteDatabase>().TablesConnectionString,
                new StorageHealth(provider.GetService<ILogger<StorageHealth>>())
            ))
            .AddStores(_ => new FolderFileStore(Path.Combine(dataPath, FolderFileStore.DefaultName)));
    }

    /// <summary>Registers the cluster's PostgreSQL database. It is opened when the first store is resolved.</summary>
    /// <param name="connectionString">An Npgsql connection string, such as <c>Host=…;Database=…;Username=…</c>.</param>
    /// <param name="dataPath">This process's own data folder, in which incoming uploads are spooled.</param>
    public static IServiceCollection AddPostgresStorage(
        this IServiceCollection services,
        string connectionString,
        string dataPath
    )
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton(provider => new PostgresDatabase(
                new PostgresOptions
                {
                    ConnectionString = connectionString,
                    StartupTimeout = TimeSpan.FromMinutes(1),
                    Stopping = provider.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? default,
                    OnReplaced = () => ProcessShutdown.Begin(provider.GetService<IHostApplicationLifetime>()),
                },
                provider.GetService<ILogger<PostgresDatabase>>()
            ))
            .AddSingleton(provider => new OrleansDatabase(
                PostgresDatabase.Invariant,
                provider.GetRequiredService<PostgresDatabase>().Grains
            ))
            .AddSingleton<Tables, PostgresTables>()
            .AddStores(provider => new TableFileStore(
                provider.GetRequiredService<Tables>(),
                dataPath,
                provider.GetRequiredService<TimeProvider>()
            ));
    }

    /// <param name="files">Creates the file store for uploads, unless an upload folder is configured.</param>
    private static IServiceCollection AddStores(
        this IServiceCollection services,
        Func<IServiceProvider, IFileStore> files
    ) =>
        services
            .AddSingleton(provider =>
            {
                var options = provider.GetService<IOptions<PrintingOptions>>()?.Value;
                var folder = options?.StaticFolder ?? options?.StaticPath;
                return folder is null ? files(provider) : new FolderFileStore(folder);
            })
            .AddSingleton<ITallyLog, TallyLog>()
            .AddSingleton<CertificateStore>()
            .AddSingleton<CampaignStore>()
            .AddSingleton<AttendanceStore>()
            .AddSingleton<AttendanceIndex>()
            .AddSingleton<TokenStore>()
            .AddSingleton<SessionStore>()
            .AddSingleton<AuditLog>()
            .AddSingleton<SettingStore>()
            .AddSingleton<ProcessStore>()
            .AddSingleton<StatusStore>()
            .AddSingleton<SkippedItems>()
            .AddSingleton<MailStore>()
            .AddSingleton<HolderStore>()
            .AddSingleton<CodeMailStore>()
            .AddSingleton<WebhookStore>()
            .AddSingleton<WebhookQueue>()
            .AddSingleton<TallyEvents>()
            .AddSingleton<MeetingEvents>()
            .AddSingleton<MemberDirectory>()
            .AddSingleton<PrintFacts>()
            .AddSingleton<StorageUsageStore>()
            .AddSingleton<PrintFileScanner>()
            .AddSingleton<PrintFileList>()
            .AddSingleton<QuotaStore>()
            .AddSingleton<PrinterStore>()
            .AddSingleton<MailCodeStore>()
            .AddSingleton<Leases>()
            .AddSingleton<MessageStore>()
            .AddSingleton<NotificationStore>()
            .AddSingleton<PushHistory>()
            .AddSingleton<DeliveryStore>()
            .AddSingleton<GroupStore>()
            .AddSingleton<MeetingList>()
            .AddSingleton<BbbServerStore>()
            .AddSingleton<DossierStore>()
            .AddSingleton<AlertStore>()
            .AddSingleton<PermitStore>()
            .AddSingleton<ReportStore>()
            .AddSingleton<RunStore>();
}
