using Actors.Mail;
using Actors.Silo.Hosting;
using Actors.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Configuration;
using Orleans.Providers;
using Orleans.Reminders;
using Orleans.Storage;
using Orleans.TestingHost;

namespace Actors.TestKit;

/// <summary>
/// An in-process Orleans test cluster on SQLite. Tests call it through a client, so their messages are serialized.
/// </summary>
public sealed class GrainCluster : IAsyncDisposable
{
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
        if (options.ShareStorageWith is { } other)
        {
            Clock = other.Clock;
            _storage = other._storage;
            _stores = other._stores;
            _cluster = Build();
            return;
        }

        var storage = new ServiceCollection()
            .AddSingleton(Time)
            .AddLogging()
            .AddActorsStorage(TestModules.All, _folder.FullName, connectionString: null, exclusive: true)
            .UseEmptyDatabase(_folder.FullName);
        _stores =
        [
            .. storage.Where(service => service.ServiceType.Namespace!.StartsWith("Actors", StringComparison.Ordinal)),
        ];
        _storage = storage.BuildServiceProvider();
        _cluster = Build();
    }

    /// <summary>The fake clock that grains use, unless <see cref="GrainClusterOptions.UseSystemClock"/> is set.</summary>
    public TestClock Clock { get; } = new();

    /// <summary>The grain factory of the cluster client.</summary>
    public IGrainFactory Grains => _cluster.Client;

    /// <summary>The services of the first silo.</summary>
    public IServiceProvider Services => _cluster.Silos[0].ServiceProvider;

    /// <summary>The services of each silo.</summary>
    public IEnumerable<IServiceProvider> SiloServices => _cluster.Silos.Select(silo => silo.ServiceProvider);

    private TimeProvider Time => _options.UseSystemClock ? TimeProvider.System : Clock;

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

    /// <summary>Returns whether the grain has a stored state with the given name.</summary>
    public async Task<bool> HasStoredStateAsync(IAddressable grain, string state)
    {
        var stored = new GrainState<object>();
        await Services
            .GetRequiredKeyedService<IGrainStorage>(ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
            .ReadStateAsync(state, grain.GetGrainId(), stored);
        return stored.RecordExists;
    }

    /// <summary>
    /// Advances the clock in steps until the condition is true. Pauses after each step so that grains can react.
    /// </summary>
    /// <exception cref="TimeoutException">
    /// The condition is still false after <see cref="Poll.Timeout"/> of real time.
    /// </exception>
    public Task AdvanceUntilAsync(Func<Task<bool>> condition, TimeSpan step, CancellationToken cancellationToken)
    {
        // Short pauses move the clock quickly. If it stands still, frequent checks only slow down the grains.
        var maxPause = TimeSpan.FromMilliseconds(step == TimeSpan.Zero ? 25 : 1);
        return Poll.UntilAsync(
            CheckOrAdvanceAsync,
            () => $"the clock has reached {Clock.GetUtcNow():u}",
            maxPause,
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

    /// <summary>Waits until Orleans has scheduled the next tick of a reminder that has just fired.</summary>
    public Task WaitForReminderScheduledAsync(IAddressable grain, string name)
    {
        var reminders = Services.GetRequiredService<IReminderTable>();
        return Poll.UntilAsync(IsSettledAsync, CancellationToken.None);

        async Task<bool> IsSettledAsync()
        {
            // Read the row each time, because the reminder's handler may have rescheduled it.
            var row = await reminders.ReadRow(grain.GetGrainId(), name);
            var next = new DateTimeOffset(row!.StartAt, TimeSpan.Zero);
            while (next <= Clock.GetUtcNow())
            {
                next += row.Period;
            }

            return Clock.HasTimerDueAt(next, ReminderClock.TimerState);
        }
    }

    /// <summary>Starts one more silo, and returns its address.</summary>
    public async Task<SiloAddress> AddSiloAsync() => (await _cluster.StartAdditionalSiloAsync()).SiloAddress;

    /// <summary>Stops the silos gracefully, or kills them.</summary>
    public async Task StopAsync(bool graceful = true)
    {
        await _cluster.StopClusterClientAsync();
        foreach (var silo in _cluster.Silos)
        {
            if (graceful)
            {
                await _cluster.StopSiloAsync(silo);
            }
            else
            {
                await _cluster.KillSiloAsync(silo);
            }
        }

        // StopAllSilosAsync unregisters the cluster from the AppDomain, which lets it be garbage collected. Leaked
        // clusters would slow down every later garbage collection.
        await _cluster.StopAllSilosAsync();
        await _cluster.DisposeAsync();
        _systemClock.CancelTimers();
    }

    /// <summary>Starts new silos with the same storage and clock, after <see cref="StopAsync"/>.</summary>
    public async Task StartAgainAsync()
    {
        _cluster = Build();
        await _cluster.DeployAsync();
    }

    /// <summary>Stops the silos and starts new ones.</summary>
    public async Task RestartAsync(bool graceful = true)
    {
        await StopAsync(graceful);
        await StartAgainAsync();
    }

    public async ValueTask DisposeAsync()
    {
        UnsubscribeStatusListeners();
        ShortenShutdown();
        await StopAsync();
        if (_options.ShareStorageWith is null)
        {
            await _storage.DisposeAsync();
        }

        _folder.Delete(recursive: true);
    }

    /// <summary>
    /// Limits the wait for work that the test has left behind. If a grain calls an inactive grain while the last silo
    /// stops, Orleans looks for another silo until the call times out.
    /// </summary>
    private void ShortenShutdown()
    {
        foreach (var services in SiloServices)
        {
            services.GetRequiredService<IOptions<HostOptions>>().Value.ShutdownTimeout = TimeSpan.FromSeconds(3);
        }
    }

    /// <summary>
    /// Keeps the silos from reacting to their own end. One reaction is a ten-second timer, which would keep them in
    /// memory, and so slow down the full garbage collections that Orleans forces whenever another silo starts.
    /// </summary>
    private void UnsubscribeStatusListeners()
    {
        foreach (var services in SiloServices)
        {
            var oracle = services.GetRequiredService<ISiloStatusOracle>();
            foreach (
                var listener in services
                    .GetServices<ILifecycleParticipant<ISiloLifecycle>>()
                    .OfType<ISiloStatusListener>()
            )
            {
                oracle.UnSubscribeFromSiloStatusEvents(listener);
            }
        }
    }

    /// <summary>Returns a store's registration for a silo. A service that calls grains is created per silo.</summary>
    private ServiceDescriptor ShareIfPossible(ServiceDescriptor store)
    {
        // Resolving a type that has several registrations would return only the last.
        if (_stores.Count(other => other.ServiceType == store.ServiceType) > 1)
        {
            return store;
        }

        try
        {
            // Register the existing instance and not a factory. Otherwise the silo would dispose the shared store.
            return ServiceDescriptor.Singleton(store.ServiceType, _storage.GetRequiredService(store.ServiceType));
        }
        catch (InvalidOperationException)
        {
            // The service needs one that only a silo has, such as the grain factory.
            return store;
        }
    }

    private InProcessTestCluster Build()
    {
        var builder = new InProcessTestClusterBuilder(_options.SiloCount);
        builder.Options.ConfigureFileLogging = false;
        builder.Options.UseRealEnvironmentStatistics = _options.KeepEnvironmentStatistics;
        builder.Options.ServiceId = OrleansDatabase.ServiceId;
        builder.ConfigureHost(host => host.Logging.SetMinimumLevel(LogLevel.Warning));
        builder.ConfigureSilo(
            (_, silo) =>
            {
                silo.Services.AddSingleton(Time);
                foreach (var store in _stores)
                {
                    silo.Services.Add(ShareIfPossible(store));
                }

                silo.Services.AddSingleton(new MailOptions()).AddMail(sendsMail: false);
                silo.AddActorsGrains(TestModules.All);
                foreach (var module in ModuleDefaults.All)
                {
                    module.AddSiloServices(silo.Services);
                }

                SharedSerialization.ForSilos.AddTo(silo.Services);
                // Shrink the grain directory cache. The default has room for a million grains, and is scanned at each
                // membership change.
                silo.Configure<GrainDirectoryOptions>(directory => directory.CacheSize = DirectoryCacheSize);
                silo.Services.UseTimeProviderForBackgroundAreas(_systemClock);
                if (!_options.UseSystemClock)
                {
                    silo.Services.AddKeyedSingleton<TimeProvider>(
                        ReminderTimeProviderNames.Reminders,
                        new ReminderClock(Clock)
                    );
                    // Make Orleans load all reminders that are due within ten years. By default it loads only those
                    // that are due soon, but tests move the clock much further.
                    silo.Configure<ReminderOptions>(reminders =>
                        reminders.ReminderLoadingWindow = TimeSpan.FromDays(3_650)
                    );
                }

                _options.ConfigureServices(silo.Services);
            }
        );
        builder.ConfigureClient(client =>
        {
            client.Services.AllowExceptionSerialization();
            SharedSerialization.ForClients.AddTo(client.Services);
        });
        return new InProcessTestCluster(builder.Options, new InMemoryPortAllocator());
    }
}
