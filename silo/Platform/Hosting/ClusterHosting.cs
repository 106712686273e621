using System.Net;
using System.Net.Sockets;
using Actors.Http;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Orleans.Configuration;
using Orleans.Messaging;
using StackExchange.Redis;
using ClusterOptions = Orleans.Configuration.ClusterOptions;

namespace Actors.Silo.Hosting;

/// <summary>Configures Orleans membership, endpoints and TLS for silos and clients.</summary>
public static partial class ClusterHosting
{
    private const int MissedProbesLimit = 2;

    /// <summary>
    /// The parts of Orleans that only measure durations within a process. With the system's clock, no grain can be
    /// activated after the clock is set back, because its collection would be scheduled in the past.
    /// </summary>
    private static readonly string[] s_durationAreas =
    [
        TimeProviderNames.ActivationManagement,
        TimeProviderNames.GrainDirectory,
        TimeProviderNames.Messaging,
        TimeProviderNames.SystemTimers,
    ];

    /// <summary>
    /// Configures a silo that runs alone inside the API process. It opens no port, so its address is only a name.
    /// </summary>
    public static ISiloBuilder UseSingleNode(this ISiloBuilder silo)
    {
        silo.UseLocalhostClustering(serviceId: OrleansDatabase.ServiceId, clusterId: OrleansDatabase.ServiceId)
            .UseSteadyClock([.. s_durationAreas, TimeProviderNames.Membership])
            .Configure<EndpointOptions>(endpoints => endpoints.GatewayPort = 0);
        silo.Services.ReplaceListeners(_ => new ClosedListener());
        return silo;
    }

    public static ISiloBuilder JoinCluster(this ISiloBuilder silo, Settings.ClusterOptions options, string? redis)
    {
        if (options.Kubernetes)
        {
            // Call UseKubernetesHosting before AddCommonClusterOptions, which must override the service id and cluster
            // id that it sets. With a different service id, stored grain state would not be found.
            silo.UseKubernetesHosting();
        }

        silo.UseSteadyClock(s_durationAreas);
        silo.Services.AddCommonClusterOptions(options);
        silo.Services.ConfigureFailureDetection(options);
        silo.Services.UseExclusiveListeners();
        silo.Services.AddOptions<SiloConnectionOptions>()
            .Configure<ClusterCertificate, ILocalSiloDetails, IServiceProvider>(
                (connections, certificate, self, services) =>
                {
                    var tls = certificate.CreateSiloTlsOptions(self.SiloAddress, () =>
                        services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot
                    );
                    connections.ConfigureSiloInboundConnection(inbound => inbound.UseServerTls(tls));
                    connections.ConfigureSiloOutboundConnection(outbound => outbound.UseClientTls(tls));
                    connections.ConfigureGatewayInboundConnection(inbound => inbound.UseServerTls(certificate.Tls));
                }
            );
        silo.Services.AddOptions<EndpointOptions>()
            .Configure<ReservedPorts>((endpoints, ports) => SetEndpoints(endpoints, options, ports));
        silo.AddStartupTask(CheckClockAsync, ServiceLifecycleStage.RuntimeInitialize + 1);
        silo.AddStartupTask(ConnectToMembersAsync, ServiceLifecycleStage.RuntimeGrainServices + 1);
        silo.AddOutgoingGrainCallFilter<ExpiredCallFilter>();
        silo.AddGrainService<DatabaseWitness>();
        silo.Services.AddSingleton<DatabaseWitnessClient>();
        silo.Services.AddSingleton<DatabaseIsolationMonitor>();
        silo.Services.AddHostedService(services => services.GetRequiredService<DatabaseIsolationMonitor>());
        silo.Services.AddHealthChecks().AddCheck<DatabaseIsolationMonitor>("database");
        silo.AddStartupTask(
            (services, _) =>
            {
                var address = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
                services.GetRequiredService<ILogger<DatabaseIsolationMonitor>>().LogActive(address);
                return Task.CompletedTask;
            }
        );
        silo.AddMembershipTable(redis);
        return silo;
    }

    public static IClientBuilder JoinCluster(this IClientBuilder client, Settings.ClusterOptions options, string? redis)
    {
        client.Services.AddCommonClusterOptions(options);
        client
            .Services.AddOptions<ClientConnectionOptions>()
            .Configure<ClusterCertificate>(
                (connections, certificate) =>
                    connections.ConfigureConnection(outbound => outbound.UseClientTls(certificate.Tls))
            );
        client.Services.AddSingleton<IClientConnectionRetryFilter, RetryForeverFilter>();
        client.Services.AddSingleton<SiloLossMonitor>();
        client.Services.AddSingleton<ClientStartupFilter>();
        client.Services.AddSingleton<IOutgoingGrainCallFilter>(services =>
            services.GetRequiredService<ClientStartupFilter>()
        );
        client.Services.AddSingleton<ILifecycleParticipant<IClusterClientLifecycle>>(services =>
            services.GetRequiredService<ClientStartupFilter>()
        );
        client.AddOutgoingGrainCallFilter<ExpiredCallFilter>();
        client.AddOutgoingGrainCallFilter<CallRetryFilter>();
        client.Services.AddSingleton<IOutgoingGrainCallFilter>(services =>
            services.GetRequiredService<SiloLossMonitor>()
        );
        client.Services.AddSingleton<IClusterConnectionStatusObserver>(services =>
            services.GetRequiredService<SiloLossMonitor>()
        );
        client.Configure<ClientMessagingOptions>(messaging => messaging.ResponseTimeout = CallRetryFilter.Timeout);
        // Start hosted services concurrently. The API process can then listen, and report that it is not ready, while
        // the Orleans client is still waiting for a silo.
        client.Services.Configure<HostOptions>(host => host.ServicesStartConcurrently = true);
        if (redis is not null)
        {
            client.Services.AddSingleton<MembershipCopy>();
            client.UseRedisClustering(clustering =>
                clustering.ConfigurationOptions = ParseRedisOptions(redis, client.Services)
            );
        }
        else
        {
            client.UseAdoNetClustering(clustering =>
                clustering.Configure<PostgresDatabase>(
                    (membership, database) =>
                    {
                        membership.Invariant = PostgresDatabase.Invariant;
                        membership.DataSource = database.MembershipPool;
                    }
                )
            );
        }

        client.Services.Decorate<IGatewayListProvider>(
            (list, services) =>
                new MonitoredGatewayListProvider(
                    list,
                    services.GetRequiredService<SiloLossMonitor>(),
                    services.GetService<MembershipCopy>(),
                    TimeProvider.System
                )
        );
        return client;
    }

    /// <summary>Keeps a copy of the Redis membership in the database.</summary>
    public static void AddRedisMembershipMirror(this IServiceCollection services) =>
        services
            .AddSingleton<MembershipCopy>()
            .AddSingleton<RedisMembershipMirror>()
            .AddHostedService<RedisMembershipMonitor>();

    private static ISiloBuilder UseSteadyClock(this ISiloBuilder silo, string[] areas)
    {
        foreach (var area in areas)
        {
            silo.Services.AddKeyedSingleton<TimeProvider>(area, SteadyClock.Instance);
        }

        return silo;
    }

    private static void AddMembershipTable(this ISiloBuilder silo, string? redis)
    {
        if (redis is not null)
        {
            silo.UseRedisClustering(clustering =>
                clustering.ConfigurationOptions = ParseRedisOptions(redis, silo.Services)
            );
            silo.Services.Decorate<IMembershipTable>(
                (table, services) =>
                    services.GetService<RedisMembershipMirror>() is { } mirror
                        ? new MirroredMembershipTable(table, mirror, services.GetRequiredService<MembershipCopy>())
                        : table
            );
        }
        else
        {
            silo.UseAdoNetClustering(clustering =>
                clustering.Configure<PostgresDatabase>(
                    (membership, database) =>
                    {
                        membership.Invariant = PostgresDatabase.Invariant;
                        membership.DataSource = database.MembershipPool;
                    }
                )
            );
        }

        silo.Services.Decorate<IMembershipTable>(
            (table, services) =>
                new OutageTolerantMembershipTable(
                    table,
                    services.GetRequiredService<ILocalSiloDetails>().SiloAddress,
                    services.GetRequiredService<PostgresDatabase>().ReplaceConnectionsIfReadOnly,
                    TimeProvider.System,
                    services.GetRequiredService<ILogger<OutageTolerantMembershipTable>>()
                )
        );
        silo.Services.AddSingleton(services =>
            (OutageTolerantMembershipTable)services.GetRequiredService<IMembershipTable>()
        );
    }

    private static ConfigurationOptions ParseRedisOptions(string connectionString, IServiceCollection services)
    {
        var options = ConfigurationOptions.Parse(connectionString);
        options.CertificateValidation += ServerCertificates.CreateValidator(
            services.GetSettings<OutboundOptions>().Authority
        );
        options.ReconnectRetryPolicy = new LinearRetry(maxRetryElapsedTimeAllowedMilliseconds: 1_000);
        // By default, each command would wait five seconds for a new connection.
        options.BacklogPolicy = BacklogPolicy.FailFast;
        return options;
    }

    /// <summary>
    /// Replaces the Orleans socket listeners with Kestrel's, which bind their port exclusively. With the Orleans
    /// listeners, a second process can bind the same port, and each process then receives some of the other's messages.
    /// </summary>
    private static void UseExclusiveListeners(this IServiceCollection services) =>
        services
            .AddSingleton<ReservedPorts>()
            .ReplaceListeners(provider => new SocketTransportFactory(
                Options.Create(
                    new SocketTransportOptions
                    {
                        CreateBoundListenSocket = provider.GetRequiredService<ReservedPorts>().Bind,
                    }
                ),
                provider.GetRequiredService<ILoggerFactory>()
            ));

    /// <summary>Replaces the listeners of Orleans, which are keyed. Kestrel's own has no key, and stays.</summary>
    private static void ReplaceListeners(
        this IServiceCollection services,
        Func<IServiceProvider, IConnectionListenerFactory> create
    )
    {
        var listeners = services
            .Where(service => service.IsKeyedService && service.ServiceType == typeof(IConnectionListenerFactory))
            .ToList();
        foreach (var listener in listeners)
        {
            services.Remove(listener);
            services.AddKeyedSingleton(listener.ServiceKey, (provider, _) => create(provider));
        }
    }

    private static void SetEndpoints(EndpointOptions endpoints, Settings.ClusterOptions options, ReservedPorts ports)
    {
        var advertised = options.Endpoint is null
            ? ports.Reserve(IPAddress.Loopback)
            : ResolveEndpoint(options.Endpoint);
        var listening = options.Listen is null ? advertised : IPEndPoint.Parse(options.Listen);
        endpoints.AdvertisedIPAddress = advertised.Address;
        endpoints.SiloPort = advertised.Port;
        endpoints.GatewayPort = options.Gateway ?? ports.Reserve(listening.Address).Port;
        endpoints.SiloListeningEndpoint = listening;
        endpoints.GatewayListeningEndpoint = new IPEndPoint(listening.Address, endpoints.GatewayPort);
    }

    /// <summary>
    /// Fails startup with a clear message if the clock has moved backwards since a silo last started at this endpoint.
    /// Orleans would treat this silo as older than its predecessor, and stop it without explanation.
    /// </summary>
    private static async Task CheckClockAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var table = services.GetRequiredService<IMembershipTable>();
        var self = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        await table.InitializeMembershipTableAsync(tryInitTableVersion: true, cancellationToken);
        var silos = (await table.ReadAllAsync(cancellationToken)).Members.Select(member => member.Item1.SiloAddress);
        if (silos.Where(silo => silo.IsSuccessorOf(self)).MaxBy(silo => silo.Generation) is { } later)
        {
            throw new InvalidOperationException(
                $"The clock is {later.Generation - self.Generation} s behind the last start of a silo "
                    + $"at {self.Endpoint}. Correct the clock. If it is already correct, wait that long "
                    + "or choose another port in Cluster:Endpoint."
            );
        }
    }

    /// <summary>
    /// Opens a connection to each member before this silo joins. Members probe a joining silo at once, and without a
    /// connection they cannot tell a slow start from a killed process.
    /// </summary>
    private static async Task ConnectToMembersAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var witnesses = services.GetRequiredService<DatabaseWitnessClient>();
        var self = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
        var calls = services
            .GetRequiredService<IClusterMembershipService>()
            .CurrentSnapshot.Members.Values.Where(member =>
                member.Status is SiloStatus.Active or SiloStatus.Joining
                && !member.SiloAddress.Endpoint.Equals(self.Endpoint)
            )
            .Select(member => (Task)witnesses.CanReachDatabaseAsync(member.SiloAddress));

        // Any call opens the connection. Orleans deals with the members that do not respond when this silo joins.
        await Task.WhenAll(calls).WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Registers the cluster options that silos and clients share.</summary>
    private static void AddCommonClusterOptions(this IServiceCollection services, Settings.ClusterOptions options)
    {
        services.Configure<ClusterOptions>(cluster =>
        {
            cluster.ClusterId = options.Id;
            cluster.ServiceId = OrleansDatabase.ServiceId;
        });
        services.AddSingleton<ClusterCertificate>();
        services.Configure<GatewayOptions>(gateways => gateways.GatewayListRefreshPeriod = TimeSpan.FromSeconds(1));
        services.Configure<ConnectionOptions>(connection =>
        {
            connection.OpenConnectionTimeout = TimeSpan.FromSeconds(2);
            connection.ConnectionRetryDelay = TimeSpan.FromMilliseconds(200);
        });
    }

    /// <summary>
    /// Detects a killed silo quickly and a silent one patiently. Missed probes do not count against a silo
    /// while its connection is open and has carried a message within MaxProbeTimeout × NumMissedProbesLimit.
    /// </summary>
    /// <remarks>A closed connection proves that the process has ended, whereas silence can be overload.</remarks>
    private static void ConfigureFailureDetection(this IServiceCollection services, Settings.ClusterOptions options)
    {
        var maxProbeTimeout = options.FailureTimeout / MissedProbesLimit;

        // On an overloaded machine, the TLS handshake of a new process takes seconds.
        services.Configure<ConnectionOptions>(connection => connection.OpenConnectionTimeout = options.FailureTimeout);
        services.Configure<ClusterMembershipOptions>(membership =>
        {
            membership.ProbeTimeout = options.ProbeInterval;
            membership.MaxProbeTimeout = maxProbeTimeout;
            membership.NumMissedProbesLimit = MissedProbesLimit;
            membership.TableRefreshTimeout = TimeSpan.FromSeconds(5);
            membership.IAmAliveTablePublishTimeout = TimeSpan.FromSeconds(5);
            membership.DeathVoteExpirationTimeout = 3 * options.FailureTimeout;
            membership.DefunctSiloExpiration = TimeSpan.FromDays(1);
        });
        services.Configure<SiloMessagingOptions>(messaging =>
        {
            // Shorten the timeout for Orleans' internal calls. If the response to a grain directory lookup is lost, all
            // callers of that grain wait for this long.
            messaging.SystemResponseTimeout = TimeSpan.FromSeconds(5);
            // Forget a disconnected client (an API process) after one second instead of one to two minutes. Until this
            // silo forgets the client, it holds back the client's responses instead of sending them through another
            // silo.
            messaging.ClientDropTimeout = TimeSpan.FromSeconds(1);
        });
    }

    /// <summary>
    /// Resolves <c>Cluster:Endpoint</c> to an IP endpoint, because Orleans does not accept host names.
    /// </summary>
    private static IPEndPoint ResolveEndpoint(string configured)
    {
        if (IPEndPoint.TryParse(configured, out var endpoint))
        {
            return endpoint;
        }

        var colon = configured.LastIndexOf(':');
        var addresses = Dns.GetHostAddresses(colon == 0 ? Dns.GetHostName() : configured[..colon]);
        var address = addresses
            .OrderBy(candidate => IPAddress.IsLoopback(candidate) || candidate.IsIPv6LinkLocal)
            .ThenBy(candidate => candidate.AddressFamily is not AddressFamily.InterNetwork)
            .First();
        return new IPEndPoint(address, int.Parse(configured.AsSpan(colon + 1), CultureInfo.InvariantCulture));
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Silo} is active.")]
    private static partial void LogActive(this ILogger logger, SiloAddress silo);
}
