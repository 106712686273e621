namespace Actors.Silo.Hosting;

/// <summary>
/// Reports grain calls as an outage until the Orleans client has connected for the first time. An API process already
/// serves requests then, and Orleans would throw a <see cref="NullReferenceException"/>.
/// </summary>
internal sealed class ClientStartupFilter : IOutgoingGrainCallFilter, ILifecycleParticipant<IClusterClientLifecycle>
{
    private volatile bool _isStarted;

    public void Participate(IClusterClientLifecycle lifecycle) =>
        lifecycle.Subscribe(nameof(ClientStartupFilter), ServiceLifecycleStage.First, _ =>
        {
            _isStarted = true;
            return Task.CompletedTask;
        });

    // The client calls system targets as part of its own startup.
    public Task Invoke(IOutgoingGrainCallContext context) =>
        _isStarted || context.TargetId.IsSystemTarget()
            ? context.Invoke()
            : Task.FromException(new SiloUnavailableException("This process has not connected to a silo yet."));
}
