using Actors.Mail;
using Actors.Meetings;
using Actors.Notifications;
using Actors.Permits;
using Actors.Printing;
using Actors.Silo.Telemetry;
using Actors.Tallying;
using Actors.Webhooks;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Dashboard;
using Orleans.Providers;
using Orleans.Runtime.Hosting;
using Orleans.Serialization;
using Orleans.Storage;

namespace Actors.Silo.Hosting;

/// <summary>Runs grains in a host, or reaches those of a cluster; they are called by IGrainFactory or IClusterClient.</summary>
internal static class SiloHosting
{
    private const string AdoNet = "AdoNet";
    private const int MinThreads = 16;

    /// <summary>The stores of a process: in the shared database where there is a connection string (<c>ConnectionStrings:Actors</c>), otherwise in the embedded one.</summary>
    /// <param name="connectionString">Of PostgreSQL, or null.</param>
    /// <param name="exclusive">Whether this process serves, which one at a time can from a folder.</param>
    public static IServiceCollection AddActorsStorage(
        this IServiceCollection services,
        string dataPath,
        string? connectionString,
        bool exclusive
    )
    {
        // SQLite and the flushing of files hold their thread while the disk writes: others use the processors meanwhile
        // (on two of them a fifth more prints a second than with two threads, a tenth more scans)
        ThreadPool.GetMinThreads(out var workers, out var completions);
        ThreadPool.SetMinThreads(Math.Max(workers, Math.Max(MinThreads, 2 * Environment.ProcessorCount)), completions);
        return string.IsNullOrWhiteSpace(connectionString)
            ? services.AddSqliteStorage(dataPath, exclusive)
            : services.AddPostgresStorage(connectionString, dataPath);
    }

    /// <summary>For a server: the grains in this process, on the embedded database and reached by nobody else, or those of a cluster.</summary>
    /// <param name="serves">Whether this process serves; commands run beside it.</param>
    public static void AddGrains(this IHostApplicationBuilder builder, bool serves)
    {
        var connections = builder.Services.Find<ConnectionStringsOptions>();
        builder.Services.AddActorsStorage(builder.Services.Find<DataOptions>().FullPath, connections.Actors, serves);
        if (connections.Actors is null)
        {
            builder.UseOrleans(silo => silo.BeAlone().AddTracing().AddActorsGrains().AddDashboard(WithoutLogs));
        }
        else
        {
            builder.AddClusterClient(builder.Services.Find<ClusterOptions>(), connections.Redis);
        }

        builder.Services.AddMail(sends: connections.Actors is null);
    }

    /// <summary>A silo of the cluster that shares a database and, where there is one, a Redis.</summary>
    public static IHostApplicationBuilder AddClusterSilo(
        this IHostApplicationBuilder builder,
        Settings.ClusterOptions cluster,
        string? redis
    ) =>
        builder.UseOrleans(silo =>
            silo.JoinCluster(cluster, redis).AddTracing().AddActorsGrains().AddDashboard(WithoutLogs)
        );

    /// <summary>A process that calls the grains of a cluster and holds none.</summary>
    public static IHostApplicationBuilder AddClusterClient(
        this IHostApplicationBuilder builder,
        Settings.ClusterOptions cluster,
        string? redis
    ) =>
        builder.UseOrleansClient(client =>
            client.AddTracing().JoinCluster(cluster, redis).AddDashboard(WithoutLogs).Services.AddExceptionTypes()
        );

    /// <summary>The product's grains, what they need, and where Orleans stores their state and reminders.</summary>
    public static ISiloBuilder AddActorsGrains(this ISiloBuilder silo)
    {
        silo.Services.TryAddSingleton(TimeProvider.System);
        silo.Services.TryAddSingleton<SiloLosses>();
        silo.Services.AddExceptionTypes();
        silo.AddIncomingGrainCallFilter<EmptyActivationLimiter>();
        silo.Services.AddTallying();
        silo.Services.AddPrinting();
        silo.Services.AddMeetings();
        silo.Services.AddNotifications();
        silo.Services.AddPermits();
        silo.Services.AddWebhooks();
        silo.Services.AddGrainStorage(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME, (services, _) =>
            new OutageStorage(
                services.GetRequiredKeyedService<IGrainStorage>(AdoNet),
                services.GetRequiredService<OrleansDatabase>()
            )
        );
        silo.AddAdoNetGrainStorage(AdoNet, options => options.Configure<OrleansDatabase>(
                (storage, database) =>
                {
                    (storage.Invariant, storage.DataSource) = (database.Invariant, database.Source);
                    storage.GrainStorageSerializer = new JsonStateSerializer();
                    storage.DeleteStateOnClear = true;
                }
            ));
        silo.UseAdoNetReminderService(options =>
            options.Configure<OrleansDatabase>(
                (reminders, database) =>
                    (reminders.Invariant, reminders.DataSource) = (database.Invariant, database.Source)
            )
        );
        silo.Services.Decorate<IReminderTable>(
            (table, services) => new OrderlyReminders(table, services.GetRequiredService<OrleansDatabase>())
        );
        return silo;
    }

    /// <summary>Puts a service around the one that is registered.</summary>
    public static void Decorate<T>(this IServiceCollection services, Func<T, IServiceProvider, T> around)
        where T : class
    {
        var registered = services.Last(service => service.ServiceType == typeof(T));
        services.Remove(registered);
        services.AddSingleton(provider =>
            around(
                (T)(
                    registered.ImplementationFactory?.Invoke(provider)
                    ?? ActivatorUtilities.CreateInstance(provider, registered.ImplementationType!)
                ),
                provider
            )
        );
    }

    /// <summary>The dashboard's stream of logs would show what the console masks.</summary>
    private static void WithoutLogs(DashboardOptions dashboard) => dashboard.HideTrace = true;

    /// <summary>What grains throw reaches callers in other processes as what it is.</summary>
    public static void AddExceptionTypes(this IServiceCollection services) =>
        services.Configure<ExceptionSerializationOptions>(exceptions =>
            exceptions.SupportedNamespacePrefixes.UnionWith(["Actors", "Npgsql"])
        );
}

/// <summary>All settings of a silo that runs by itself.</summary>
internal static class SiloSettings
{
    public static SettingsCatalog Create() =>
        new SettingsCatalog()
            .Add<DataOptions>()
            .Add<ConnectionStringsOptions>()
            .Add<ClusterOptions>()
            .Add<MailOptions>()
            .Add<OtlpOptions>()
            .Add<PrometheusOptions>()
            .Add<TallyingOptions>()
            .Add<PrintingOptions>()
            .Add<PublicOptions>()
            .Add<MeetingOptions>()
            .Add<PushOptions>()
            .Add<PermitOptions>()
            .Add<WebhookOptions>()
            .AddFramework("Logging", "Environment", "ContentRoot", "ApplicationName", "ShutdownTimeoutSeconds");
}
