namespace Actors.Tallying.Sources;

/// <summary>What a kind of bulk action does. Every method may be repeated after a crash.</summary>
internal interface IBulkOperation
{
    /// <summary>Returns false if the action must stop and leave its remaining tickets as they are.</summary>
    Task<bool> MayContinueAsync(BulkAction action, CancellationToken cancellationToken) => Task.FromResult(true);

    /// <summary>Changes the step's pending tickets, and records their results in it.</summary>
    Task ApplyAsync(BulkAction action, BulkStep step, CancellationToken cancellationToken);

    /// <summary>Does what follows the last ticket.</summary>
    Task CompleteAsync(BulkAction action, CancellationToken cancellationToken) => Task.CompletedTask;
}
