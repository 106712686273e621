using System.Data.Common;
using Actors.Jobs;

namespace Actors.Storage;

/// <summary>
/// Reads stored grain state directly from Orleans' table. Use it only in one-time migrations that copy grain state into
/// an application table. A SQL script cannot do such a copy, because SQLite keeps grain state and application tables in
/// different files.
/// </summary>
public sealed class GrainStateReader(OrleansDatabase database, SecretCipher cipher, SkippedItemTracker skipped)
{
    private const int BatchSize = 500;

    private static readonly JsonStateSerializer s_serializer = new();

    /// <summary>
    /// Passes all states with a given name to a callback, in batches. A state that cannot be deserialized or copied is
    /// logged and skipped. Only grains with a key of the form <c>kind:id</c> are supported.
    /// </summary>
    /// <param name="migration">The name under which skipped states are reported.</param>
    /// <param name="copy">Must be idempotent, because a failed batch is retried one state at a time.</param>
    /// <exception cref="DependencyUnavailableException">The database is unavailable.</exception>
    public async Task CopyAsync<TState>(
        string migration,
        string stateName,
        Func<IReadOnlyList<StoredGrainState<TState>>, Task> copy,
        CancellationToken cancellationToken
    )
    {
        var rows = await ReadBatchAsync(stateName, after: "", cancellationToken);
        while (rows.Length > 0)
        {
            try
            {
                await copy([.. rows.Select(row => Parse<TState>(stateName, row))]);
            }
            catch (Exception exception) when (Failures.IsCausedByInvalidItem(exception))
            {
                foreach (var row in rows)
                {
                    // The key is not logged, because it can be a credential, such as a PIN.
                    await skipped.RunOrSkipAsync(migration, $"a {stateName}", () =>
                        copy([Parse<TState>(stateName, row)])
                    );
                }
            }

            rows = await ReadBatchAsync(stateName, rows[^1].Key, cancellationToken);
        }
    }

    private StoredGrainState<TState> Parse<TState>(string stateName, StateRow row)
    {
        var id = row.Key[(row.Key.IndexOf(':', StringComparison.Ordinal) + 1)..];
        var json = cipher.Unprotect(SecretGrainState.GetPurpose(stateName), row.Payload);
        var state = s_serializer.Deserialize<TState>(BinaryData.FromString(json));
        return new StoredGrainState<TState>(id, state, row.Version);
    }

    private async Task<ImmutableArray<StateRow>> ReadBatchAsync(
        string stateName,
        string after,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var connection = await database.Source.OpenConnectionAsync(cancellationToken);

            // key_0 and key_1 are always 0 for grains with string keys. Filtering on them lets the query use the
            // primary key index.
            return await connection.QueryRowsAsync<StateRow>(
                $"""
                SELECT key, payload, CAST(version AS bigint) AS version FROM grain_state
                WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = @stateName
                  AND key_0 = 0 AND key_1 = 0 AND key > @after
                ORDER BY key LIMIT {BatchSize}
                """,
                new { stateName, after },
                cancellationToken
            );
        }
        catch (DbException exception)
        {
            throw PostgresFailure.ToIOException(exception);
        }
    }

    private sealed record StateRow(string Key, string Payload, long Version);
}
