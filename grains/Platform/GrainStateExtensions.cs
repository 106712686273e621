namespace Actors;

/// <summary>
/// Helpers that grains use for all writes. A failed write deactivates the grain, so that it does not serve state that
/// was never stored.
/// </summary>
public static class GrainStateExtensions
{
    /// <summary>Sets the state to <paramref name="next"/> and writes it. Deactivates the grain on failure.</summary>
    public static Task StoreAsync<TState>(this IGrainBase grain, IPersistentState<TState> state, TState next)
    {
        state.State = next;
        return grain.WriteOrDeactivateAsync(state.WriteStateAsync);
    }

    /// <summary>
    /// Runs a write. If it fails, deactivates the grain, because the grain cannot know whether the data was stored.
    /// </summary>
    public static async Task WriteOrDeactivateAsync(this IGrainBase grain, Func<Task> write)
    {
        try
        {
            await write();
        }
        catch
        {
            grain.DeactivateOnIdle();
            throw;
        }
    }

    /// <summary>Deletes the state if it is stored. Deactivates the grain on failure.</summary>
    public static Task ClearIfStoredAsync<TState>(this IGrainBase grain, IPersistentState<TState> state) =>
        state.RecordExists ? grain.WriteOrDeactivateAsync(state.ClearStateAsync) : Task.CompletedTask;
}
