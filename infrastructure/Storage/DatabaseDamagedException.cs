using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>Thrown when a statement meets a damaged part of a database file. Other statements may still work.</summary>
public sealed class DatabaseDamagedException(Exception? inner = null)
    : DependencyUnavailableException("The database file is damaged.", inner)
{
    /// <summary>Also recognises the driver's own exception, which Orleans lets through while it starts.</summary>
    public static bool IsDamage(Exception exception) =>
        (exception is SqliteException raw ? SqliteFailure.ToIOException(raw) : exception) is DatabaseDamagedException;
}
