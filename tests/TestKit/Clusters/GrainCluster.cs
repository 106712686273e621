using Actors.Mail;
using Actors.Silo.Hosting;
using Actors.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;
using Orleans.Providers;
using Orleans.Reminders;
using Orleans.Storage;
using Orleans.TestingHost;

namespace Actors.TestKit;

/// <summary>Two silos for a test, so that grains are called across silos; what they store lies in an embedded database.</summary>
public sealed class GrainCluster : IAsyncDisposable
{
    private const short Silos = 2;
    private const int DirectoryCacheSize = 1_000;

    private readonly GrainClusterOptions _options;
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actors-grains-");
    private readonly SiloSystemClock _systemClock = new();
    private readonly ServiceProvider _storage;
    private readonly ServiceDescriptor[] _stores;
    private InProcessTestCluster _cluster;

    private GrainCluster(GrainClusterOptions options)
    {
        _options = options;
        if (options.SharedWith is { } other)
        {
            (Clock, _storage, _stores) = (other.Clock, other._storage, other._stores);
            _cluster = Build();
            return;
        }

        TestStorage.CopyEmptyDatabase(_folder.FullName);
        var storage = new ServiceCollection()
            .AddSingleton(Time)
            .AddLogging()
            .AddActorsStorage(_folder.FullName, connectionString: null, exclusive: true);
        _stores =
        [
            .. storage.Where(service => service.ServiceType.Namespace!.StartsWith("Actors.", StringComparison.Ordinal)),
        ];
        _storage = storage.BuildServiceProvider();
        _cluster = Build();
    }

    /// <summary>The clock of the grains, which stands still until told, unless the test is in real time.</summary>
    public TestClock Clock { get; } = new();

    /// <summary>Reaches the grains from outside.</summary>
    public IGrainFactory Grains => _cluster.Client;

    /// <summary>The services of a silo.</summary>
    public IServiceProvider Services => _cluster.Silos[0].ServiceProvider;

    private TimeProvider Time => _options.RealTime ? TimeProvider.System : Clock;

    /// <summary>Starts a cluster.</summary>
    public static async Task<GrainCluster> StartAsync(Action<GrainClusterOptions>? configure = null)
    {
        var options = new GrainClusterOptions();
        configure?.Invoke(options);
        var cluster = new GrainCluster(options);
        await cluster._cluster.DeployAsync();
        return cluster;
    }

    /// <summary>Deactivates every grain in memory, and waits until they are gone.</summary>
    public Task DeactivateAllAsync() => Grains.GetGrain<IManagementGrain>(0).ForceActivationCollection(TimeSpan.Zero);

    /// <summary>Whether a grain's state of this name is in the storage.</summary>
    public async Task<bool> IsStoredAsync(IAddressable grain, string state)
    {
        var stored = new GrainState<object>();
        await Services
            .GetRequiredKeyedService<IGrainStorage>(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
            .ReadStateAsync(state, grain.GetGrainId(), stored);
        return stored.RecordExists;
    }

    /// <summary>Advances the clock in steps until the condition holds. Grains get a moment to react to each step.</summary>
    /// <exception cref="TimeoutException">The condition is still false after <see cref="Poll.Timeout"/> of real time.</exception>
    public Task AdvanceUntilAsync(Func<Task<bool>> condition, TimeSpan step, CancellationToken cancellationToken)
    {
        return Poll.UntilAsync(
            CheckOrAdvanceAsync,
            () => $"the clock has reached {Clock.GetUtcNow():u}",
            TimeSpan.FromMilliseconds(1),
            cancellationToken
        );

        async Task<bool> CheckOrAdvanceAsync()
        {
            if (await condition())
            {
                return true;
            }

            Clock.Advance(step);
            return false;
        }
    }

    /// <summary>Waits until a reminder that rang is ready for its next time.</summary>
    public Task ReminderSettledAsync(IAddressable grain, string name)
    {
        var reminders = Services.GetRequiredService<IReminderTable>();
        return Poll.UntilAsync(IsSettledAsync, CancellationToken.None);

        async Task<bool> IsSettledAsync()
        {
            // what rang may have set it to another time meanwhile
            var row = await reminders.ReadRow(grain.GetGrainId(), name);
            var next = new DateTimeOffset(row!.StartAt, TimeSpan.Zero);
            while (next <= Clock.GetUtcNow())
            {
                next += row.Period;
            }

            return Clock.IsAwaited(next, ReminderClock.TimerState);
        }
    }

    /// <summary>Ends the silos, orderly or as if killed.</summary>
    public async Task StopAsync(bool orderly = true)
    {
        await _cluster.StopClusterClientAsync();
        foreach (var silo in _cluster.Silos)
        {
            await (orderly ? _cluster.StopSiloAsync(silo) : _cluster.KillSiloAsync(silo));
        }

        // StopAllSilosAsync unregisters the cluster from the AppDomain. Each silo's start forces full garbage collections,
        // so a cluster that stays reachable slows down every later test.
        await _cluster.StopAllSilosAsync();
        await _cluster.DisposeAsync();
        _systemClock.CancelTimers();
    }

    /// <summary>Starts others on the same storage and clock, after <see cref="StopAsync"/>.</summary>
    public async Task StartAgainAsync()
    {
        _cluster = Build();
        await _cluster.DeployAsync();
    }

    /// <summary>Ends the silos and starts others.</summary>
    public async Task RestartAsync(bool orderly = true)
    {
        await StopAsync(orderly);
        await StartAgainAsync();
    }

    public async ValueTask DisposeAsync()
    {
        IgnoreStoppedPeers();
        await StopAsync();
        if (_options.SharedWith is null)
        {
            await _storage.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }

    /// <summary>
    /// When a peer stops, Orleans waits ten real seconds to close the connection, and that timer keeps both silos in memory.
    /// This only saves time: if Orleans renames the class, the tests still pass.
    /// </summary>
    private void IgnoreStoppedPeers()
    {
        foreach (var services in _cluster.Silos.Select(silo => silo.ServiceProvider))
        {
            var listeners = services.GetServices<ILifecycleParticipant<ISiloLifecycle>>().OfType<ISiloStatusListener>();
            foreach (var listener in listeners.Where(listener => listener.GetType().Name is "SiloConnectionMaintainer"))
            {
                services.GetRequiredService<ISiloStatusOracle>().UnSubscribeFromSiloStatusEvents(listener);
            }
        }
    }

    private InProcessTestCluster Build()
    {
        var builder = new InProcessTestClusterBuilder(Silos);
        builder.Options.ConfigureFileLogging = false;
        builder.Options.ServiceId = OrleansDatabase.ServiceId;
        builder.ConfigureHost(host => host.Logging.SetMinimumLevel(LogLevel.Warning));
        builder.ConfigureSilo(
            (_, silo) =>
            {
                silo.Services.AddSingleton(Time);
                foreach (var store in _stores)
                {
                    // an instance, since the host would dispose what it makes itself
                    silo.Services.AddSingleton(store.ServiceType, _storage.GetRequiredService(store.ServiceType));
                }

                silo.Services.AddSingleton(new MailOptions()).AddMail(sends: false);
                silo.AddActorsGrains();
                SharedSerialization.Silos.AddTo(silo.Services);
                // The default allocates a table for a million grains, and walks it at each change of membership.
                silo.Configure<GrainDirectoryOptions>(directory => directory.CacheSize = DirectoryCacheSize);
                silo.Services.UseTimeProviderForBackgroundAreas(_systemClock);
                if (!_options.RealTime)
                {
                    silo.Services.AddKeyedSingleton<TimeProvider>(
                        ReminderTimeProviderNames.Reminders,
                        new ReminderClock(Clock)
                    );
                    // the clock jumps further than reminders are looked at ahead
                    silo.Configure<ReminderOptions>(reminders =>
                        reminders.ReminderLoadingWindow = TimeSpan.FromDays(3_650)
                    );
                }

                _options.Services(silo.Services);
            }
        );
        builder.ConfigureClient(client =>
        {
            client.Services.AddExceptionTypes();
            SharedSerialization.Clients.AddTo(client.Services);
        });
        return new InProcessTestCluster(builder.Options, new InMemoryPorts());
    }
}
