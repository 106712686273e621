namespace Actors.Storage;

/// <summary>The state of one grain, as read by a migration.</summary>
/// <param name="Id">The grain's key without its <c>kind:</c> prefix.</param>
/// <param name="Version">The version of the state, which is its ETag.</param>
public sealed record StoredGrainState<TState>(string Id, TState State, long Version);
