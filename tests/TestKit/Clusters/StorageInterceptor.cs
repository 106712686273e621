using Microsoft.Extensions.DependencyInjection;
using Orleans.Providers;
using Orleans.Storage;

namespace Actors.TestKit;

/// <summary>Intercepts grain storage so that a test can observe, delay or fail reads and writes.</summary>
public abstract class StorageInterceptor
{
    /// <summary>Called before the named state is read or written. Throw to simulate a storage failure.</summary>
    protected abstract void BeforeAccess(string state, bool writes);

    /// <summary>Called before a state is written. The write waits for the returned task.</summary>
    protected virtual Task DelayWriteAsync(GrainId grain, object? state) => Task.CompletedTask;

    /// <summary>Called after the named state has been written.</summary>
    protected virtual void AfterWrite(string state)
    {
        // Does nothing by default.
    }

    /// <summary>Wraps the default grain storage provider with this interceptor.</summary>
    public void Install(IServiceCollection services)
    {
        var registrations = services
            .Where(service =>
                service.ServiceType == typeof(IGrainStorage)
                && Equals(service.ServiceKey, ProviderConstants.DEFAULT_STORAGE_PROVIDER_NAME)
            )
            .ToList();
        foreach (var registered in registrations)
        {
            services.Remove(registered);
            services.AddKeyedSingleton<IGrainStorage>(registered.ServiceKey, (provider, key) =>
                new InterceptedGrainStorage(this, (IGrainStorage)registered.KeyedImplementationFactory!(provider, key))
            );
        }
    }

    private sealed class InterceptedGrainStorage(StorageInterceptor watcher, IGrainStorage inner)
        : IGrainStorage,
            ILifecycleParticipant<ISiloLifecycle>
    {
        public void Participate(ISiloLifecycle observer) =>
            (inner as ILifecycleParticipant<ISiloLifecycle>)?.Participate(observer);

        public Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            watcher.BeforeAccess(stateName, writes: false);
            return inner.ReadStateAsync(stateName, grainId, grainState);
        }

        public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
        {
            watcher.BeforeAccess(stateName, writes: true);
            await watcher.DelayWriteAsync(grainId, grainState.State);
            await inner.WriteStateAsync(stateName, grainId, grainState);
            watcher.AfterWrite(stateName);
        }

        public Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState) =>
            inner.ClearStateAsync(stateName, grainId, grainState);
    }
}
