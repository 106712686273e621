namespace Actors.Storage;

/// <summary>The object through which this process makes all writes to one SQLite file.</summary>
internal interface ISqliteWriter
{
    WriteWaitTracker Waits { get; }

    /// <summary>Runs an action on the thread pool, while all writes wait.</summary>
    Task<T> RunExclusiveAsync<T>(Func<T> action, CancellationToken cancellationToken);
}
