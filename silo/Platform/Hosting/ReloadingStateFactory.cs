namespace Actors.Silo.Hosting;

/// <summary>
/// Makes a migrated grain read its state from storage. By default, Orleans sends the copy in memory to the new silo,
/// even if it holds a change whose write has failed.
/// </summary>
internal sealed class ReloadingStateFactory(IPersistentStateFactory inner) : IPersistentStateFactory
{
    public IPersistentState<TState> Create<TState>(IGrainContext context, IPersistentStateConfiguration config)
    {
        var state = inner.Create<TState>(context, config);
        context.ObservableLifecycle.RemoveMigrationParticipant((IGrainMigrationParticipant)state);
        return state;
    }
}
