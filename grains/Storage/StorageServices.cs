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

/// <summary>Registers one kind of storage: state, logs, tokens, mail, settings and their health.</summary>
internal static class StorageServiceCollectionExtensions
{
    /// <summary>The embedded database in a folder, opened when the first of its stores is asked for.</summary>
    /// <param name="exclusive">Whether this process serves from the folder, which one at a time can; false for commands that run beside it.</param>
    public static IServiceCollection AddSqliteStorage(
        this IServiceCollection services,
        string dataPath,
        bool exclusive = true
    )
    {
        services.TryAddSingleton(TimeProvider.System);
        return services
            .AddSingleton(_ => SqliteDatabase.Open(dataPath, exclusive))
            .AddSingleton<OrleansDatabase>(provider => new SqliteState(
                provider.GetRequiredService<SqliteDatabase>().StateFile
            ))
            .AddSingleton<Tables>(provider => new SqliteTables(
                provider.GetRequiredService<SqliteDatabase>().TablesConnection,
                new StorageHealth(provider.GetService<ILogger<StorageHealth>>())
            ))
            .AddStores(_ => new FolderFileStore(Path.Combine(dataPath, FolderFileStore.DefaultName)));
    }

    /// <summary>A PostgreSQL database that all processes of a cluster share, opened when the first of its stores is asked for.</summary>
    /// <param name="connectionString">Npgsql's form: <c>Host=…;Database=…;Username=…;Password=…</c>.</param>
    /// <param name="dataPath">A folder of this process alone, where uploads are received.</param>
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
                    StartPatience = TimeSpan.FromMinutes(1),
                    Stopping = provider.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? default,
                    Replaced = () => ProcessEnd.Begin(provider.GetService<IHostApplicationLifetime>()),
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

    /// <param name="files">Where uploads are kept, unless the settings name a folder.</param>
    private static IServiceCollection AddStores(
        this IServiceCollection services,
        Func<IServiceProvider, IFileStore> files
    ) =>
        services
            .AddSingleton(provider =>
                provider.GetService<IOptions<PrintingOptions>>()?.Value is { } options
                && (options.StaticFolder ?? options.StaticPath) is { } folder
                    ? new FolderFileStore(folder)
                    : files(provider)
            )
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
            .AddSingleton<KeptFiles>()
            .AddSingleton<StoredFiles>()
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

/// <summary>Where Orleans' own providers store, in their terms.</summary>
internal class OrleansDatabase(string invariant, DbDataSource source)
{
    /// <summary>Part of the key of each stored state and reminder: with another value nothing would be found again.</summary>
    public const string ServiceId = "actors";

    public string Invariant => invariant;

    public DbDataSource Source => source;

    /// <summary>Runs a write of a provider; what it wrote is durable when this returns.</summary>
    public virtual Task<T> WriteAsync<T>(Func<Task<T>> write) => write();
}

/// <summary>Grain state as JSON that a person can read. A renamed property needs its old name by <see cref="JsonPropertyNameAttribute"/>.</summary>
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

/// <summary>What the last batch says about the storage.</summary>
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

    [LoggerMessage(Level = LogLevel.Error, Message = "The storage takes no writes: {Problem}")]
    private partial void LogUnhealthy(string problem);

    [LoggerMessage(Level = LogLevel.Information, Message = "The storage takes writes again")]
    private partial void LogHealthy();
}

/// <summary>
/// Ends a process that cannot go on; whatever started it may start it again. In order as far as that is quick: without the
/// database a silo would take long to give up its grains, which nobody else holds meanwhile.
/// </summary>
internal static class ProcessEnd
{
    private static int s_begun;

    /// <param name="lifetime">Of the host; without one, as in a test, nothing ends.</param>
    public static void Begin(IHostApplicationLifetime? lifetime)
    {
        if (lifetime is not null && Interlocked.Exchange(ref s_begun, 1) == 0)
        {
            _ = EndAsync(lifetime);
        }
    }

    private static async Task EndAsync(IHostApplicationLifetime lifetime)
    {
        Environment.ExitCode = Exit.Failed;
        lifetime.StopApplication();
        await Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System);
        Environment.Exit(Exit.Failed);
    }
}
