using Actors.Jobs;
using Actors.Mail;
using Actors.Operations;
using Actors.Organisations;
using Actors.Privacy;
using Actors.Silo.Telemetry;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Dashboard;
using Orleans.Providers;
using Orleans.Runtime.Hosting;
using Orleans.Serialization;
using Orleans.Storage;

namespace Actors.Silo.Hosting;

/// <summary>Configures a host as an Orleans silo or as a client of a cluster.</summary>
public static class SiloHosting
{
    private const string AdoNetProviderName = "AdoNet";
    private const int MinThreads = 16;

    /// <summary>Registers the stores on PostgreSQL if there is a connection string, and otherwise on SQLite.</summary>
    /// <param name="connectionString">The value of <c>ConnectionStrings:Actors</c>, or null.</param>
    /// <param name="exclusive">
    /// True for a server, which locks the SQLite data folder and upgrades the database of an older version.
    /// </param>
    /// <param name="cluster">See <see cref="PostgresOptions.Cluster"/>.</param>
    public static IServiceCollection AddActorsStorage(
        this IServiceCollection services,
        IReadOnlyList<IGrainModule> modules,
        string dataPath,
        string? connectionString,
        bool exclusive,
        string? cluster = null
    )
    {
        // Raise the thread pool's minimum, because SQLite and fsync block their thread during disk writes. On two
        // cores, this gives 20% more prints and 10% more scans per second than the default of two threads.
        ThreadPool.GetMinThreads(out var workers, out var completions);
        ThreadPool.SetMinThreads(Math.Max(workers, Math.Max(MinThreads, 2 * Environment.ProcessorCount)), completions);
        return string.IsNullOrWhiteSpace(connectionString)
            ? services.AddSqliteStorage(dataPath, exclusive).AddStores(modules)
            : services
                .AddPostgresStorage(connectionString, dataPath, cluster, canUpgrade: exclusive)
                .AddStores(modules);
    }

    /// <summary>
    /// Registers the storage, the mail queue and Orleans for an API process. If <c>ConnectionStrings:Actors</c> is set,
    /// the process is a client of a cluster. Otherwise it hosts its own silo on SQLite.
    /// </summary>
    /// <param name="isServing">
    /// True if the process serves requests. False for a CLI command, which must not lock the data folder.
    /// </param>
    public static void AddOrleansSiloOrClient(
        this IHostApplicationBuilder builder,
        IReadOnlyList<IGrainModule> modules,
        bool isServing
    )
    {
        var connections = builder.Services.GetSettings<ConnectionStringsOptions>();
        builder.Services.AddActorsStorage(
            modules,
            builder.Services.GetSettings<DataOptions>().FullPath,
            connections.Actors,
            isServing
        );
        if (isServing)
        {
            builder.Services.ApplySecretsKeyAtStartup().AddOrganisationRefresher().AddEpochAndClockMonitors();
            builder.Services.AddMemoryReleaser();
        }

        if (connections.Actors is null)
        {
            builder.Services.AddSqliteMaintenance();
            builder.UseOrleans(silo => silo.UseSingleNode().AddTracing().AddActorsGrains(modules).AddSiloDashboard());
        }
        else
        {
            builder.Services.AddClusterBackupsWithErasures(
                builder.Services.GetSettings<BackupOptions>(),
                connections.Actors,
                isSilo: false
            );
            builder.AddClusterClient(builder.Services.GetSettings<ClusterOptions>(), connections.Redis);
            builder.Services.AddSingleton<IJobLeader, LeaseJobLeader>().AddSingleton<JobScheduler>();
            builder.Services.AddErasureGuards();
            RetentionReporter.Register(builder.Services, ProcessRole.Api);
        }

        builder.Services.AddMail(sendsMail: connections.Actors is null);
        builder.Services.AddModuleServices(modules);
    }

    /// <summary>Adds a silo that joins the cluster. Membership is in Redis if configured, else in PostgreSQL.</summary>
    public static IHostApplicationBuilder AddClusterSilo(
        this IHostApplicationBuilder builder,
        IReadOnlyList<IGrainModule> modules,
        Settings.ClusterOptions cluster,
        string? redis
    ) =>
        builder.UseOrleans(silo =>
            silo.JoinCluster(cluster, redis).AddTracing().AddActorsGrains(modules).AddSiloDashboard()
        );

    /// <summary>Adds an Orleans client, which calls the cluster's grains but hosts none.</summary>
    internal static IHostApplicationBuilder AddClusterClient(
        this IHostApplicationBuilder builder,
        Settings.ClusterOptions cluster,
        string? redis
    ) =>
        builder.UseOrleansClient(client =>
            client
                .AddTracing()
                .JoinCluster(cluster, redis)
                .AddDashboard(HideLogStream)
                .Services.AllowExceptionSerialization()
        );

    /// <summary>Registers the services that grains depend on, and the storage for grain state and reminders.</summary>
    internal static ISiloBuilder AddActorsGrains(this ISiloBuilder silo, IReadOnlyList<IGrainModule> modules)
    {
        silo.Services.TryAddSingleton(TimeProvider.System);
        silo.Services.TryAddSingleton<SiloLossMonitor>();
        silo.Services.AllowExceptionSerialization();
        silo.AddIncomingGrainCallFilter<EmptyActivationLimiter>();
        silo.AddMemoryLimits();

        // By default, every silo sends its load to every other silo each second, even when the cluster is idle.
        silo.Configure<Orleans.Configuration.DeploymentLoadPublisherOptions>(load =>
            load.DeploymentLoadPublisherRefreshTime = TimeSpan.FromSeconds(10)
        );
        silo.Services.AddSingleton<IJobLeader, SiloJobLeader>().AddSingleton<JobScheduler>();
        silo.Services.AddSiloServices(modules);
        silo.Services.AddGrainStorage(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME, (services, _) =>
            new OutageAwareGrainStorage(
                services.GetRequiredKeyedService<IGrainStorage>(AdoNetProviderName),
                services.GetRequiredService<OrleansDatabase>(),
                services.GetRequiredService<Tables>().DatabaseWaits
            )
        );
        silo.AddAdoNetGrainStorage(AdoNetProviderName, options => options.Configure<
                OrleansDatabase,
                EncryptingStateSerializer
            >(
                (storage, database, serializer) =>
                {
                    storage.Invariant = database.Invariant;
                    storage.DataSource = database.Source;
                    storage.GrainStorageSerializer = serializer;
                    storage.DeleteStateOnClear = true;
                }
            ));
        silo.Services.Decorate<IPersistentStateFactory>((factory, _) => new ReloadingStateFactory(factory));
        silo.UseAdoNetReminderService(options =>
            options.Configure<OrleansDatabase>(
                (reminders, database) =>
                {
                    reminders.Invariant = database.Invariant;
                    reminders.DataSource = database.Source;
                }
            )
        );
        silo.Services.Decorate<IReminderTable>(
            (table, services) =>
                new DurableReminderTable(
                    table,
                    services.GetRequiredService<OrleansDatabase>(),
                    services.GetRequiredService<Tables>().DatabaseWaits
                )
        );
        return silo;
    }

    /// <summary>Wraps the most recent registration of <typeparamref name="T"/> in a decorator.</summary>
    internal static void Decorate<T>(this IServiceCollection services, Func<T, IServiceProvider, T> decorator)
        where T : class
    {
        var registered = services.Last(service => service.ServiceType == typeof(T));
        services.Remove(registered);
        services.AddSingleton(provider =>
        {
            var inner = registered.ImplementationFactory?.Invoke(provider)
                ?? ActivatorUtilities.CreateInstance(provider, registered.ImplementationType!);
            return decorator((T)inner, provider);
        });
    }

    private static void AddSiloDashboard(this ISiloBuilder silo)
    {
        silo.AddDashboard(HideLogStream);

        // A silo samples its statistics at this interval even if they are never read.
        silo.Configure<DashboardOptions>(dashboard => dashboard.CounterUpdateIntervalMs = 5_000);
    }

    /// <summary>Disables the dashboard's log stream, which would bypass secret masking.</summary>
    private static void HideLogStream(DashboardOptions dashboard) => dashboard.HideTrace = true;

    /// <summary>Lets Actors and Npgsql exceptions keep their type when they cross process boundaries.</summary>
    internal static void AllowExceptionSerialization(this IServiceCollection services) =>
        services.Configure<ExceptionSerializationOptions>(exceptions =>
            exceptions.SupportedNamespacePrefixes.UnionWith(["Actors", "Npgsql"])
        );
}
