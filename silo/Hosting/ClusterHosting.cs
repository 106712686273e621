using System.Net;
using System.Net.Sockets;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Orleans.Configuration;
using Orleans.Messaging;
using ClusterOptions = Orleans.Configuration.ClusterOptions;

namespace Actors.Silo.Hosting;

/// <summary>Where an Orleans process finds the others, and they find it.</summary>
internal static partial class ClusterHosting
{
    /// <summary>One silo that takes no calls from outside: no gateway, and who connects to its port is thrown out.</summary>
    public static ISiloBuilder BeAlone(this ISiloBuilder silo) =>
        silo.UseLocalhostClustering(
                FreePort(),
                serviceId: OrleansDatabase.ServiceId,
                clusterId: OrleansDatabase.ServiceId
            )
            .Configure<EndpointOptions>(endpoints => endpoints.GatewayPort = 0)
            .Configure<SiloConnectionOptions>(connections =>
                connections.ConfigureSiloInboundConnection(inbound =>
                    inbound.Use(_ =>
                        connection =>
                        {
                            connection.Abort();
                            return Task.CompletedTask;
                        }
                    )
                )
            );

    public static ISiloBuilder JoinCluster(this ISiloBuilder silo, Settings.ClusterOptions options, string? redis)
    {
        if (options.Kubernetes)
        {
            // first, so that our ids win over its ORLEANS_SERVICE_ID and ORLEANS_CLUSTER_ID: stored state is found by the service id
            silo.UseKubernetesHosting();
        }

        silo.Services.AddCaller(options);
        silo.Services.AddLivenessTimes();
        silo.Services.ListenAlone();
        silo.Services.AddOptions<SiloConnectionOptions>()
            .Configure<ClusterCertificate, ILocalSiloDetails, IServiceProvider>(
                (connections, certificate, self, services) =>
                {
                    var tls = certificate.BetweenSilos(self.SiloAddress, () =>
                        services.GetRequiredService<IClusterMembershipService>().CurrentSnapshot
                    );
                    connections.ConfigureSiloInboundConnection(inbound => inbound.UseServerTls(tls));
                    connections.ConfigureSiloOutboundConnection(outbound => outbound.UseClientTls(tls));
                    connections.ConfigureGatewayInboundConnection(inbound => inbound.UseServerTls(certificate.Tls));
                }
            );
        silo.Configure<EndpointOptions>(endpoints =>
        {
            var own = Reachable(options.Endpoint);
            endpoints.AdvertisedIPAddress = own.Address;
            endpoints.SiloPort = own.Port;
            endpoints.GatewayPort = options.Gateway ?? FreePort();
            if (options.Listen is not null)
            {
                endpoints.SiloListeningEndpoint = IPEndPoint.Parse(options.Listen);
                endpoints.GatewayListeningEndpoint = new IPEndPoint(
                    endpoints.SiloListeningEndpoint.Address,
                    endpoints.GatewayPort
                );
            }
        });
        silo.AddStartupTask(CheckClockAsync, ServiceLifecycleStage.RuntimeInitialize + 1);
        silo.AddGrainService<DatabaseWitness>();
        silo.Services.AddSingleton<DatabaseWitnessClient>();
        silo.Services.AddSingleton<DatabaseWatch>();
        silo.Services.AddHostedService(services => services.GetRequiredService<DatabaseWatch>());
        silo.AddStartupTask(
            (services, _) =>
            {
                var address = services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
                services.GetRequiredService<ILogger<DatabaseWatch>>().LogActive(address);
                return Task.CompletedTask;
            }
        );
        return redis is not null
            ? silo.UseRedisClustering(redis)
            : silo.UseAdoNetClustering(clustering =>
                clustering.Configure<PostgresDatabase>(
                    (membership, database) =>
                        (membership.Invariant, membership.DataSource) = (
                            PostgresDatabase.Invariant,
                            database.Membership
                        )
                )
            );
    }

    public static IClientBuilder JoinCluster(this IClientBuilder client, Settings.ClusterOptions options, string? redis)
    {
        client.Services.AddCaller(options);
        client
            .Services.AddOptions<ClientConnectionOptions>()
            .Configure<ClusterCertificate>(
                (connections, certificate) =>
                    connections.ConfigureConnection(outbound => outbound.UseClientTls(certificate.Tls))
            );
        client.Services.AddSingleton<IClientConnectionRetryFilter, ConnectionPatience>();
        client.Services.AddSingleton<SiloLosses>();
        client.AddOutgoingGrainCallFilter<CallRetry>();
        client.Services.AddSingleton<IOutgoingGrainCallFilter>(services => services.GetRequiredService<SiloLosses>());
        client.Services.AddSingleton<IClusterConnectionStatusObserver>(services =>
            services.GetRequiredService<SiloLosses>()
        );
        client.Configure<ClientMessagingOptions>(messaging => messaging.ResponseTimeout = CallRetry.Patience);
        // The server listens, and says that it is not ready, while there is no silo yet.
        client.Services.Configure<HostOptions>(host => host.ServicesStartConcurrently = true);
        if (redis is not null)
        {
            client.UseRedisClustering(redis);
        }
        else
        {
            client.UseAdoNetClustering(clustering =>
                clustering.Configure<PostgresDatabase>(
                    (membership, database) =>
                        (membership.Invariant, membership.DataSource) = (
                            PostgresDatabase.Invariant,
                            database.Membership
                        )
                )
            );
        }

        client.Services.Decorate<IGatewayListProvider>(
            (list, services) => new WatchedGateways(list, services.GetRequiredService<SiloLosses>())
        );
        return client;
    }

    /// <summary>
    /// By Kestrel's sockets: with Orleans' own a second process that is started for the same port gets it too, and each of the
    /// two some of the other's messages.
    /// </summary>
    private static void ListenAlone(this IServiceCollection services)
    {
        foreach (
            var listener in services
                .Where(service => service.ServiceType == typeof(IConnectionListenerFactory))
                .ToList()
        )
        {
            services.Remove(listener);
            services.AddKeyedSingleton<IConnectionListenerFactory>(listener.ServiceKey, (provider, _) =>
                ActivatorUtilities.CreateInstance<SocketTransportFactory>(provider)
            );
        }
    }

    /// <summary>A silo's generation is the second of its start. Orleans aborts one whose address has had a later generation, without saying why.</summary>
    private static async Task CheckClockAsync(IServiceProvider services, CancellationToken cancellationToken)
    {
        var (table, self) = (
            services.GetRequiredService<IMembershipTable>(),
            services.GetRequiredService<ILocalSiloDetails>().SiloAddress
        );
        await table.InitializeMembershipTableAsync(tryInitTableVersion: true, cancellationToken);
        var silos = (await table.ReadAllAsync(cancellationToken)).Members.Select(member => member.Item1.SiloAddress);
        if (silos.Where(silo => silo.IsSuccessorOf(self)).MaxBy(silo => silo.Generation) is { } later)
        {
            throw new InvalidOperationException(
                $"The clock is {later.Generation - self.Generation} s behind the last start of a silo at {self.Endpoint}. "
                    + "Set it right; if it is right now, wait that long or choose another port in Cluster:Endpoint."
            );
        }
    }

    /// <summary>What silos and servers have in common.</summary>
    private static void AddCaller(this IServiceCollection services, Settings.ClusterOptions options)
    {
        services.Configure<ClusterOptions>(names =>
            (names.ClusterId, names.ServiceId) = (options.Id, OrleansDatabase.ServiceId)
        );
        services.AddSingleton<ClusterCertificate>();
        services.Configure<GatewayOptions>(gateways => gateways.GatewayListRefreshPeriod = TimeSpan.FromSeconds(1));
        services.Configure<ConnectionOptions>(connection =>
        {
            connection.OpenConnectionTimeout = TimeSpan.FromSeconds(2);
            connection.ConnectionRetryDelay = TimeSpan.FromMilliseconds(200);
        });
    }

    /// <summary>
    /// How soon silos notice what has happened to one of them. Orleans' defaults suit large clusters: a minute until a list is
    /// read again, probes of five seconds of which three must be missed.
    /// </summary>
    private static void AddLivenessTimes(this IServiceCollection services)
    {
        services.Configure<ClusterMembershipOptions>(membership =>
        {
            membership.ProbeTimeout = TimeSpan.FromMilliseconds(500);
            membership.MaxProbeTimeout = TimeSpan.FromSeconds(1.5);
            membership.NumMissedProbesLimit = 2;
            membership.TableRefreshTimeout = TimeSpan.FromSeconds(5);
            membership.IAmAliveTablePublishTimeout = TimeSpan.FromSeconds(5);
            membership.DeathVoteExpirationTimeout = TimeSpan.FromSeconds(30);
            membership.DefunctSiloExpiration = TimeSpan.FromDays(1);
        });
        services.Configure<SiloMessagingOptions>(messaging =>
        {
            // where a grain is, a silo asks another: when the answer is lost with a connection, all callers of the grain wait
            messaging.SystemResponseTimeout = TimeSpan.FromSeconds(5);
            // Until a silo forgets a server whose connection broke (by default one to two minutes), it keeps all answers for it,
            // also those to calls that came through other silos; and the server dials again only where it has something to send.
            messaging.ClientDropTimeout = TimeSpan.FromSeconds(1);
        });
    }

    /// <summary>Orleans knows silos by address only.</summary>
    private static IPEndPoint Reachable(string? given)
    {
        if (given is null)
        {
            return new IPEndPoint(IPAddress.Loopback, FreePort());
        }

        if (IPEndPoint.TryParse(given, out var endpoint))
        {
            return endpoint;
        }

        var colon = given.LastIndexOf(':');
        var addresses = Dns.GetHostAddresses(colon == 0 ? Dns.GetHostName() : given[..colon]);
        var address = addresses
            .OrderBy(candidate => IPAddress.IsLoopback(candidate) || candidate.IsIPv6LinkLocal)
            .ThenBy(candidate => candidate.AddressFamily is not AddressFamily.InterNetwork)
            .First();
        return new IPEndPoint(address, int.Parse(given.AsSpan(colon + 1), CultureInfo.InvariantCulture));
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Silo} is active.")]
    private static partial void LogActive(this ILogger logger, SiloAddress silo);
}

/// <summary>Waits for the first silo, however long it takes; Orleans would give up.</summary>
internal sealed partial class ConnectionPatience(ILogger<ConnectionPatience> logger) : IClientConnectionRetryFilter
{
    private bool _isLogged;

    public async Task<bool> ShouldRetryConnectionAttempt(Exception exception, CancellationToken cancellationToken)
    {
        if (!_isLogged)
        {
            _isLogged = true;
            Waiting(logger, exception.Message);
        }

        await Task.Delay(TimeSpan.FromMilliseconds(500), TimeProvider.System, cancellationToken);
        return true;
    }

    [LoggerMessage(
        EventId = 2,
        Level = LogLevel.Warning,
        Message = "No silo takes calls yet, so this process waits: {Reason}"
    )]
    private static partial void Waiting(ILogger logger, string reason);
}
