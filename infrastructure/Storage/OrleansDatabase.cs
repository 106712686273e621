using System.Data.Common;

namespace Actors.Storage;

/// <summary>The ADO.NET invariant name and data source for the Orleans storage and reminder providers.</summary>
public class OrleansDatabase(string invariant, DbDataSource source)
{
    /// <summary>
    /// The Orleans service id. It is part of the key of every stored state and reminder, so changing it would orphan
    /// all existing data.
    /// </summary>
    public const string ServiceId = "actors";

    public string Invariant => invariant;

    public DbDataSource Source => source;

    /// <summary>Runs a write of grain state or of a reminder. The write is durable when the task completes.</summary>
    public virtual Task<T> WriteAsync<T>(Func<Task<T>> write) => write();

    /// <summary>Wraps an error of the database in an exception whose message contains no address or secret.</summary>
    public virtual IOException ToIOException(DbException exception) => PostgresFailure.ToIOException(exception);
}
