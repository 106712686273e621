using Microsoft.Extensions.DependencyInjection;
using Orleans.Providers;
using Orleans.Storage;

namespace Actors.TestKit;

/// <summary>Stands between grains and the storage of their state.</summary>
public abstract class WatchedStorage
{
    /// <summary>Called before a state of this name is read or written; what it throws is the storage's failure.</summary>
    protected abstract void Before(string state, bool writes);

    /// <summary>Called before a state is written. The write waits for the returned task.</summary>
    protected virtual Task DelayWriteAsync(GrainId grain, object? state) => Task.CompletedTask;

    /// <summary>Called when a state of this name was written.</summary>
    protected virtual void After(string state)
    {
        // what was written needs nothing more
    }

    /// <summary>Puts itself before the storage.</summary>
    public void Install(IServiceCollection services)
    {
        foreach (
            var registered in services
                .Where(service =>
                    service.ServiceType == typeof(IGrainStorage)
                    && Equals(service.ServiceKey, ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
                )
                .ToList()
        )
        {
            services.Remove(registered);
            services.AddKeyedSingleton<IGrainStorage>(registered.ServiceKey, (provider, key) =>
                new Storage(this, (IGrainStorage)registered.KeyedImplementationFactory!(provider, key))
            );
        }
    }

    private sealed class Storage(WatchedStorage watcher, IGrainStorage inner)
        : IGrainStorage,
            ILifecycleParticipant<ISiloLifecycle>
    {
        public void Participate(ISiloLifecycle observer) =>
            (inner as ILifecycleParticipant<ISiloLifecycle>)?.Participate(observer);

        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            watcher.Before(stateName, writes: false);
            return inner.ReadStateAsync(stateName, grainId, grainState);
        }

        public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            watcher.Before(stateName, writes: true);
            await watcher.DelayWriteAsync(grainId, grainState.State);
            await inner.WriteStateAsync(stateName, grainId, grainState);
            watcher.After(stateName);
        }

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            inner.ClearStateAsync(stateName, grainId, grainState);
    }
}
