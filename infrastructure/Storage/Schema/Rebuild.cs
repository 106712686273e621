namespace Actors.Storage;

/// <summary>Derives stored data again by today's rules, when a step of an upgrade has asked for that.</summary>
/// <param name="Name">The name by which released steps ask for it, so it must never change.</param>
/// <param name="RunAsync">Runs after the last step, in the upgrade's transaction.</param>
public sealed record Rebuild(string Name, Func<RebuildTables, Task> RunAsync);
