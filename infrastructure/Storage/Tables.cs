using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>
/// Runs SQL against the application's tables, on SQLite or PostgreSQL. Write statements that work on both. Where their
/// syntax differs, use this class's <c>…Sql</c> methods. In schema scripts and steps, use type variables such
/// as <c>$uuid$</c>.
/// </summary>
/// <remarks>
/// A write whose data the database rejects throws <see cref="RowRefusedException"/>. Other database errors throw
/// <see cref="DependencyUnavailableException"/>. A failed write is rolled back. However, if the connection was lost,
/// the write may have been committed.
/// <para>
/// Queries map their rows by column name. A row type has one settable property for each column, named in PascalCase,
/// and the property is nullable if the column can be NULL. Give computed columns a snake_case alias. A query with one
/// column can instead be read as a number, enum, boolean, string, byte array, UUID or time. If the columns do not match
/// the type, the query throws <see cref="InvalidOperationException"/>.
/// </para>
/// <para>
/// Only a table's owner writes it. For a transaction that crosses owners, ask each owner for a
/// <see cref="SqlStatement"/>, and pass the list to a write method. The statements run in order, in one round trip.
/// </para>
/// </remarks>
public abstract class Tables(StorageHealth health)
{
    private long _deletionCount;

    static Tables() => ColumnTypes.Register();

    /// <summary>Whether the database is shared by a cluster (PostgreSQL) rather than embedded (SQLite).</summary>
    public abstract bool IsPostgres { get; }

    /// <summary>The instance to use for large batch writes. On PostgreSQL, it has its own connections.</summary>
    public virtual Tables ForBatches => this;

    /// <summary>Why the last write failed, or null while writes succeed.</summary>
    public string? WriteProblem => health.Problem;

    /// <inheritdoc cref="StorageHealth.IsDamaged"/>
    public bool IsDamaged => health.IsDamaged;

    /// <inheritdoc cref="StorageHealth.Waits"/>
    public DatabaseWaits DatabaseWaits => health.Waits;

    /// <summary>The signals that announce writes.</summary>
    public SignalBus Signals { get; private protected init; } = new();

    /// <summary>How many writes of this process may have deleted rows.</summary>
    internal long DeletionCount => Interlocked.Read(ref _deletionCount);

    protected StorageHealth Health => health;

    /// <summary>The SQL that tests whether the database is writable. It needs disk space but changes no data.</summary>
    protected abstract string ProbeSql { get; }

    /// <summary>Removes the types from a column list: <c>name text, id bigint</c> becomes <c>name, id</c>.</summary>
    public static string GetColumnNames(string columns) =>
        string.Join(
            ", ",
            columns.Split(", ").Select(column => column[..column.IndexOf(' ', StringComparison.Ordinal)])
        );

    /// <summary>Returns the action of an upsert that leaves an unchanged row alone, and so writes no page.</summary>
    /// <param name="columns">The columns to update, with their types, such as <c>name text, id bigint</c>.</param>
    public static string UpdateIfChangedSql(string table, string columns)
    {
        var names = GetColumnNames(columns).Split(", ");
        var assignments = names.Select(name => $"{name} = excluded.{name}");
        var differences = names.Select(name => $"{table}.{name} IS DISTINCT FROM excluded.{name}");
        return $"DO UPDATE SET {string.Join(", ", assignments)} WHERE {string.Join(" OR ", differences)}";
    }

    /// <summary>
    /// Calls <paramref name="delete"/> with a batch size of <paramref name="limit"/> until no rows are left. Small
    /// batches avoid blocking other writes for long.
    /// </summary>
    /// <returns>The total number of deleted rows.</returns>
    public static async Task<int> DeleteInBatchesAsync(Func<int, ValueTask<int>> delete, int limit = 1_000)
    {
        var count = 0;
        int deleted;
        do
        {
            deleted = await delete(limit);
            count += deleted;
        } while (deleted == limit);

        return count;
    }

    /// <summary>Returns SQL that expands a JSON array of strings into a table with the column <c>value</c>.</summary>
    /// <param name="parameter">The SQL parameter that holds the array, with its prefix, such as <c>@ids</c>.</param>
    public abstract string JsonValuesSql(string parameter);

    /// <summary>Returns SQL that expands a JSON array of objects into a table named <c>item</c>.</summary>
    /// <param name="parameter">
    /// The SQL parameter that holds the array, serialized with <see cref="ColumnTypes.ToJson{T}(T)"/>.
    /// </param>
    /// <param name="columns">
    /// The properties to read, with their PostgreSQL types, such as <c>surname text, id bigint</c>. A nested object in
    /// a text column is read as JSON.
    /// </param>
    public abstract string JsonRowsSql(string parameter, string columns);

    /// <summary>
    /// Returns a statement that takes an advisory lock until the end of the transaction. Start a write with it to
    /// serialize all writes that use the same lock.
    /// </summary>
    public abstract string AdvisoryLockSql(AdvisoryLock advisoryLock);

    /// <summary>Returns <see cref="AdvisoryLockSql"/> as the first of a list of statements.</summary>
    public SqlStatement Lock(AdvisoryLock advisoryLock) => new(AdvisoryLockSql(advisoryLock));

    /// <summary>
    /// Throws to report that the database was restored from a backup. Call it when rows that this process wrote have
    /// disappeared. On PostgreSQL, it also blocks all further reads and writes, and shuts down the process.
    /// </summary>
    public virtual void ThrowDatabaseReplaced(string reason) =>
        throw new DependencyUnavailableException($"The database was replaced: {reason}.");

    /// <summary>Returns the rows of a query.</summary>
    public ValueTask<ImmutableArray<T>> ListAsync<T>(
        string sql,
        object? parameters,
        CancellationToken cancellationToken
    ) =>
        this.TraceAsync("SQL read", sql, () =>
            ReadAsync(
                connection => connection.QueryRowsAsync<T>(sql, parameters, CancellationToken.None),
                cancellationToken
            )
        );

    /// <summary>Returns the rows of a query, each converted from its row type.</summary>
    public async ValueTask<ImmutableArray<T>> ListAsync<TRow, T>(
        string sql,
        object? parameters,
        Func<TRow, T> convert,
        CancellationToken cancellationToken
    ) => ImmutableArray.CreateRange(await ListAsync<TRow>(sql, parameters, cancellationToken), convert);

    /// <summary>Returns the first row of a query, or the default value if there are no rows.</summary>
    public async ValueTask<T?> FindAsync<T>(string sql, object? parameters, CancellationToken cancellationToken) =>
        (await ListAsync<T>(sql, parameters, cancellationToken)).FirstOrDefault();

    /// <summary>Returns the converted first row of a query, or the default value if there are no rows.</summary>
    public async ValueTask<T?> FindAsync<TRow, T>(
        string sql,
        object? parameters,
        Func<TRow, T> convert,
        CancellationToken cancellationToken
    ) => (await ListAsync(sql, parameters, convert, cancellationToken)).FirstOrDefault();

    /// <summary>Executes one or more statements in a single transaction, which is durable on return.</summary>
    /// <returns>The number of affected rows.</returns>
    public ValueTask<int> WriteAsync(string sql, object? parameters, CancellationToken cancellationToken) =>
        this.TraceAsync("SQL write", sql, () =>
            WriteAsync(
                async connection => CountDeletion(sql, await connection.ExecuteAsync(sql, parameters)),
                cancellationToken
            )
        );

    /// <summary>Executes statements in a single transaction and returns the rows that they produce.</summary>
    public ValueTask<ImmutableArray<T>> WriteAsync<T>(
        string sql,
        object? parameters,
        CancellationToken cancellationToken
    ) => this.TraceAsync("SQL write", sql, () => WriteAsync(
                async connection =>
                {
                    var rows = await connection.QueryRowsAsync<T>(sql, parameters, CancellationToken.None);
                    CountDeletion(sql, rows.Length);
                    return rows;
                },
                cancellationToken
            ));

    /// <summary>Writes, and then publishes signals. It also does so after a failure, which can hide a commit.</summary>
    /// <returns>The number of affected rows.</returns>
    public async ValueTask<int> WriteAndSignalAsync(
        string[] signals,
        string sql,
        object? parameters,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await WriteAsync(sql, parameters, cancellationToken);
        }
        finally
        {
            Signals.Publish(signals);
        }
    }

    /// <summary>Writes, and then publishes signals. It also does so after a failure, which can hide a commit.</summary>
    /// <returns>The rows that the statements produce.</returns>
    public async ValueTask<ImmutableArray<T>> WriteAndSignalAsync<T>(
        string[] signals,
        string sql,
        object? parameters,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await WriteAsync<T>(sql, parameters, cancellationToken);
        }
        finally
        {
            Signals.Publish(signals);
        }
    }

    /// <summary>Executes a list of statements in a single transaction, which is durable on return.</summary>
    /// <returns>The number of rows that all the statements affected.</returns>
    public ValueTask<int> WriteAsync(IEnumerable<SqlStatement> statements, CancellationToken cancellationToken) =>
        WriteAndSignalAsync([], statements, cancellationToken);

    /// <summary>Executes a list of statements in a single transaction and returns the rows that they produce.</summary>
    public ValueTask<ImmutableArray<T>> WriteAsync<T>(
        IEnumerable<SqlStatement> statements,
        CancellationToken cancellationToken
    ) => WriteAndSignalAsync<T>([], statements, cancellationToken);

    /// <summary>Executes a list of statements in a single transaction, and then publishes signals.</summary>
    /// <returns>The number of rows that all the statements affected.</returns>
    public async ValueTask<int> WriteAndSignalAsync(
        string[] signals,
        IEnumerable<SqlStatement> statements,
        CancellationToken cancellationToken
    )
    {
        var (sql, parameters) = SqlStatement.Join(statements);
        return sql.Length == 0 ? 0 : await WriteAndSignalAsync(signals, sql, parameters, cancellationToken);
    }

    /// <summary>Executes a list of statements in a single transaction, and then publishes signals.</summary>
    /// <returns>The rows that the statements produce.</returns>
    public async ValueTask<ImmutableArray<T>> WriteAndSignalAsync<T>(
        string[] signals,
        IEnumerable<SqlStatement> statements,
        CancellationToken cancellationToken
    )
    {
        var (sql, parameters) = SqlStatement.Join(statements);
        return sql.Length == 0 ? [] : await WriteAndSignalAsync<T>(signals, sql, parameters, cancellationToken);
    }

    /// <summary>Appends a batch of rows in a single transaction and assigns each row a log position.</summary>
    public abstract ValueTask<AppendResult> InsertAsync(AppendBatch rows);

    /// <summary>
    /// Performs a test write, updates <see cref="WriteProblem"/> and returns whether the write succeeded.
    /// </summary>
    public async ValueTask<bool> ProbeAsync(CancellationToken cancellationToken)
    {
        WriteWaitTracker.MarkAsBackground();
        try
        {
            await WriteAsync(ProbeSql, parameters: null, cancellationToken);
            return true;
        }
        catch (IOException)
        {
            // The failed write has already reported the reason to StorageHealth.
            return false;
        }
    }

    /// <summary>Runs a query on a connection. The callback may be retried.</summary>
    protected abstract ValueTask<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellationToken);

    /// <summary>Runs a write atomically. The callback may run again after a rollback.</summary>
    protected abstract ValueTask<T> WriteAsync<T>(
        Func<DbConnection, Task<T>> write,
        CancellationToken cancellationToken
    );

    private int CountDeletion(string sql, int rowCount)
    {
        if (rowCount > 0 && sql.Contains("DELETE FROM", StringComparison.Ordinal) && sql != ProbeSql)
        {
            Interlocked.Increment(ref _deletionCount);
        }

        return rowCount;
    }
}
