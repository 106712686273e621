using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Storage;

/// <summary>
/// Gives a <see cref="RestoreKind"/> the unpacked backup and the extract of the replaced database. Both are SQLite
/// databases, whichever database is restored into.
/// </summary>
public sealed class RestoreComparison
{
    private static readonly JsonStateSerializer s_serializer = new();

    private readonly SqliteConnection _copy;
    private readonly Lazy<SecretCipher> _restoredCipher;
    private readonly Lazy<SecretCipher> _replacedCipher;

    internal RestoreComparison(SqliteConnection copy, SecretsOptions secrets, DateTimeOffset now)
    {
        _copy = copy;
        _restoredCipher = new(() => FindCipher("main", secrets) ?? SecretCipher.None);
        // A new passphrase wraps the same data key, so the backup's key may fit even if the other cannot be unwrapped.
        _replacedCipher = new(() => FindCipher("replaced", secrets) ?? _restoredCipher.Value);
        Now = now;
    }

    public DateTimeOffset Now { get; }

    /// <summary>The default retention periods, by rule.</summary>
    internal IReadOnlyDictionary<string, TimeSpan> DefaultPeriods { get; init; } =
        ImmutableDictionary<string, TimeSpan>.Empty;

    /// <summary>How many rows <see cref="DecodeOrNull{T}"/> has given up on.</summary>
    internal int UndecodableCount { get; private set; }

    /// <inheritdoc cref="Tables.JsonRowsSql"/>
    public static string JsonRowsSql(string parameter, string columns) =>
        SqliteTables.BuildJsonRowsSql(parameter, columns);

    /// <returns>The number of affected rows.</returns>
    public Task<int> ExecuteAsync(string sql, object? parameters = null) => _copy.ExecuteAsync(sql, parameters);

    /// <summary>Runs the statements that the owners of several tables supply, in order.</summary>
    /// <returns>The number of affected rows.</returns>
    public Task<int> ExecuteAsync(IEnumerable<SqlStatement> statements)
    {
        var (sql, parameters) = SqlStatement.Join(statements);
        return ExecuteAsync(sql, parameters);
    }

    /// <summary>Returns the rows of a query, mapped as <see cref="Tables"/> describes.</summary>
    public Task<ImmutableArray<T>> ListAsync<T>(string sql, object? parameters = null) =>
        _copy.QueryRowsAsync<T>(sql, parameters, CancellationToken.None);

    /// <summary>Reserves log positions that follow all earlier ones, and returns the last.</summary>
    public async Task<long> ReservePositionsAsync(LogPositionCounter counter, long count)
    {
        await ExecuteAsync(counter.AdvanceSql, new { now = LogPositionCounter.GetPositionAt(Now), count });
        return (await ListAsync<long>(counter.SelectSql))[0];
    }

    /// <summary>Decodes a stored value. A damaged one gives null, and makes the kind incomplete.</summary>
    public T? DecodeOrNull<T>(Func<T> decode)
        where T : class
    {
        try
        {
            return decode();
        }
        catch (Exception exception)
            when (exception is JsonException or InvalidDataException or DependencyUnavailableException)
        {
            UndecodableCount++;
            return null;
        }
    }

    /// <summary>Returns both versions of each grain's state. Unreadable ones are left out.</summary>
    /// <param name="includesUnchanged">Whether to include the states that are the same in both databases.</param>
    public async Task<IReadOnlyList<StatePair<T>>> ReadStatesAsync<T>(
        ComparedTable state,
        bool includesUnchanged = false
    )
        where T : class
    {
        var rows = await ListAsync<StateRow>(
            $"""
            SELECT key, coalesce(max(restored), '') AS restored, coalesce(max(replaced), '') AS replaced FROM (
              SELECT key, payload AS restored, NULL AS replaced FROM {state.Source} WHERE {state.Filter}
              UNION ALL SELECT key, NULL, payload FROM replaced.{state.Name})
            GROUP BY key HAVING @includesUnchanged OR max(restored) IS NOT max(replaced)
            """,
            new { includesUnchanged }
        );
        return [.. rows.Select(row => DecodeOrNull(() => ToPair<T>(state, row))).OfType<StatePair<T>>()];
    }

    /// <summary>Stores a grain's state in the backup. It is encrypted if the former one was.</summary>
    /// <returns>The new version of the state, which its copies in lists must get too.</returns>
    public async Task<long> WriteStateAsync<T>(ComparedTable state, string key, T value)
    {
        var json = s_serializer.Serialize(value).ToString();
        var former = await ListAsync<string>(
            $"SELECT payload FROM {state.Source} WHERE {state.Filter} AND key = @key",
            new { key }
        );
        var isEncrypted = former.Any(payload => payload.StartsWith(SecretCipher.Prefix, StringComparison.Ordinal));
        var versions = await ListAsync<long>(
            $"""
            INSERT INTO {state.Source} (service, grain_type, key_0, key_1, key, payload, version)
            VALUES ('{OrleansDatabase.ServiceId}', @StateName, 0, 0, @key, @payload, 1)
            ON CONFLICT DO UPDATE SET payload = excluded.payload, version = version + 1 RETURNING version
            """,
            new
            {
                state.StateName,
                key,
                payload = isEncrypted ? _restoredCipher.Value.Protect(GetPurpose(state), json) : json,
            }
        );
        return versions[0];
    }

    /// <summary>Compares a secret of both databases. Each encryption gives a different text.</summary>
    /// <returns>False if they are the same, or if one is unreadable.</returns>
    internal bool HasSecretChanged(string purpose, string restored, string replaced) =>
        restored != replaced
        && DecodeOrNull(() => _replacedCipher.Value.Unprotect(purpose, replaced)) is { } current
        && DecodeOrNull(() => _restoredCipher.Value.Unprotect(purpose, restored)) is { } former
        && current != former;

    private static string GetPurpose(ComparedTable state) => SecretGrainState.GetPurpose(state.StateName!);

    private static T? ToState<T>(ComparedTable state, string payload, Lazy<SecretCipher> cipher)
        where T : class
    {
        if (payload.Length == 0)
        {
            return null;
        }

        var json = cipher.Value.Unprotect(GetPurpose(state), payload);
        return s_serializer.Deserialize<T>(BinaryData.FromString(json));
    }

    private StatePair<T> ToPair<T>(ComparedTable state, StateRow row)
        where T : class =>
        new(
            row.Key,
            ToState<T>(state, row.Restored, _restoredCipher),
            ToState<T>(state, row.Replaced, _replacedCipher)
        );

    private SecretCipher? FindCipher(string database, SecretsOptions secrets)
    {
        var stored = _copy.ExecuteScalar<byte[]>(
            $"SELECT value FROM {database}.setting WHERE name = '{WrappedDataKey.SettingName}'"
        );
        try
        {
            return stored is null ? null : new(WrappedDataKey.Parse(stored).Unwrap(secrets, database).DataKey);
        }
        catch (Exception exception) when (exception is JsonException or InvalidDataException)
        {
            return null;
        }
    }

    private sealed record StateRow(string Key, string Restored, string Replaced);
}
