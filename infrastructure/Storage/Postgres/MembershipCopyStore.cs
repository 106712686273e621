using Dapper;

namespace Actors.Storage;

/// <summary>Stores the copy of a membership table that is kept in Redis.</summary>
public sealed class MembershipCopyStore(PostgresDatabase database)
{
    /// <summary>Returns the fields of the Redis hash as a JSON object, or null if there is no copy.</summary>
    public Task<string?> ReadAsync(string clusterId, CancellationToken cancellationToken) =>
        QueryAsync<string?>(
            "SELECT fields FROM membership_copy WHERE cluster_id = @clusterId",
            new { clusterId },
            cancellationToken
        );

    /// <summary>Replaces an older copy. Returns false if the stored copy has this version or a newer one.</summary>
    public Task<bool> TrySaveAsync(string clusterId, int version, string fields, CancellationToken cancellationToken) =>
        QueryAsync<bool>(
            """
            INSERT INTO membership_copy (cluster_id, version, fields) VALUES (@clusterId, @version, @fields)
            ON CONFLICT (cluster_id) DO UPDATE SET version = excluded.version, fields = excluded.fields
            WHERE membership_copy.version < excluded.version
            RETURNING true
            """,
            new
            {
                clusterId,
                version,
                fields,
            },
            cancellationToken
        );

    /// <summary>Replaces the copy if its fields are still <paramref name="expected"/>, or else returns false.</summary>
    public Task<bool> TryReplaceAsync(
        string clusterId,
        string expected,
        int version,
        string fields,
        CancellationToken cancellationToken
    ) =>
        QueryAsync<bool>(
            """
            UPDATE membership_copy SET version = @version, fields = @fields
            WHERE cluster_id = @clusterId AND fields = @expected
            RETURNING true
            """,
            new
            {
                clusterId,
                expected,
                version,
                fields,
            },
            cancellationToken
        );

    /// <summary>Records that Redis had lost the table, for the status page.</summary>
    public Task RecordRestoreAsync(string clusterId, CancellationToken cancellationToken) =>
        QueryAsync<bool>(
            "UPDATE membership_copy SET restored_at = now() WHERE cluster_id = @clusterId RETURNING true",
            new { clusterId },
            cancellationToken
        );

    /// <summary>Returns when the table was last restored, or null if it never was.</summary>
    public async Task<DateTimeOffset?> ReadRestoreTimeAsync(string clusterId, CancellationToken cancellationToken)
    {
        var seconds = await QueryAsync<long?>(
            "SELECT extract(epoch FROM restored_at)::bigint FROM membership_copy WHERE cluster_id = @clusterId",
            new { clusterId },
            cancellationToken
        );
        return seconds is null ? null : DateTimeOffset.FromUnixTimeSeconds(seconds.Value);
    }

    private async Task<T?> QueryAsync<T>(string sql, object parameters, CancellationToken cancellationToken)
    {
        try
        {
            await using var connection = await database.MembershipPool.OpenConnectionAsync(cancellationToken);
            return await connection.ExecuteScalarAsync<T>(
                new CommandDefinition(sql, parameters, cancellationToken: cancellationToken)
            );
        }
        catch (Npgsql.NpgsqlException exception)
        {
            database.ReplaceConnectionsIfReadOnly(exception);
            throw PostgresFailure.ToIOException(exception);
        }
    }
}
