namespace Actors.Storage;

/// <summary>Stores grain state and reminders in the cluster's database.</summary>
internal sealed class PostgresOrleansDatabase(PostgresDatabase database)
    : OrleansDatabase(PostgresDatabase.Invariant, database.GrainPool)
{
    public override async Task<T> WriteAsync<T>(Func<Task<T>> write)
    {
        try
        {
            return await write();
        }
        catch (Npgsql.NpgsqlException exception)
        {
            database.ReplaceConnectionsIfReadOnly(exception);
            throw;
        }
        finally
        {
            database.CheckNeeded.RaiseLocally();
        }
    }
}
