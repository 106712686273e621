using System.Data.Common;
using System.Text.Encodings.Web;
using System.Text.Json.Serialization;
using Actors.Meetings;
using Actors.Notifications;
using Actors.Operations;
using Actors.Permits;
using Actors.Printing;
using Actors.Tallying;
using Actors.Webhooks;
using Microsoft.Extensions.Logging.Abstractions;
using Orleans.Storage;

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

/// <summary>The ADO.NET invariant name and data source for the Orleans storage and reminder providers.</summary>
internal class OrleansDatabase(string invariant, DbDataSource source)
{
    /// <summary>
    /// The Orleans service id. It is part of the key of every stored state and reminder, so changing it would orphan
    /// all existing data.
    /// </summary>
    public const string ServiceId = "actors";

    public string Invariant => invariant;

    public DbDataSource Source => source;

    /// <summary>Runs a provider's write. The write is durable when the returned task completes.</summary>
    public virtual Task<T> WriteAsync<T>(Func<Task<T>> write) => write();
}

/// <summary>
/// Serializes grain state as human-readable JSON. A renamed property must keep its stored name with
/// <see cref="JsonPropertyNameAttribute"/>.
/// </summary>
internal sealed class JsonStateSerializer : IGrainStorageSerializer
{
    private static readonly JsonSerializerOptions s_readable = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        IgnoreReadOnlyProperties = true,
        Converters = { new JsonStringEnumConverter() },
    };

    public BinaryData Serialize<T>(T? input) => new(JsonSerializer.SerializeToUtf8Bytes(input, s_readable));

    public T Deserialize<T>(BinaryData input) => input.ToObjectFromJson<T>(s_readable)!;
}

/// <summary>Tracks whether the most recent write succeeded, and logs each change.</summary>
internal sealed partial class StorageHealth(ILogger? logger = null)
{
    private readonly ILogger _logger = logger ?? NullLogger.Instance;
    private volatile string? _problem;

    /// <summary>Why the last write failed, or null while writes succeed.</summary>
    public string? Problem => _problem;

    public void Report(string? problem)
    {
        if (problem is null && _problem is not null)
        {
            LogHealthy();
        }
        else if (problem is not null && _problem is null)
        {
            LogUnhealthy(problem);
        }

        _problem = problem;
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Storage writes are failing: {Problem}")]
    private partial void LogUnhealthy(string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "Storage writes have recovered")]
    private partial void LogHealthy();
}

/// <summary>
/// Terminates a process that cannot continue, so that its supervisor can restart it. Graceful shutdown gets only two
/// seconds: without the database, a silo would take a long time to release its grains, and they would be unavailable
/// until then.
/// </summary>
internal static class ProcessShutdown
{
    private static int s_begun;

    /// <summary>Starts the shutdown and returns immediately. Only the first call has an effect.</summary>
    /// <param name="lifetime">The host's lifetime. If it is null, as in tests, this method does nothing.</param>
    public static void Begin(IHostApplicationLifetime? lifetime)
    {
        if (lifetime is not null && Interlocked.Exchange(ref s_begun, 1) == 0)
        {
            _ = ShutDownAsync(lifetime);
        }
    }

    private static async Task ShutDownAsync(IHostApplicationLifetime lifetime)
    {
        Environment.ExitCode = Exit.Failed;
        lifetime.StopApplication();
        await Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System);
        Environment.Exit(Exit.Failed);
    }
}
