using System.Data.Common;
using Dapper;

namespace Actors.Storage;

/// <summary>Encrypts or decrypts all stored secrets in place.</summary>
/// <remarks>
/// Several processes can do this at once, even while others already serve requests. A value is replaced only if it has
/// not changed since it was read, and a process that changes it writes the wanted form anyway.
/// </remarks>
internal sealed class SecretConverter(
    Tables tables,
    SettingStore settings,
    OrleansDatabase states,
    IEnumerable<SecretSetting> secretSettings,
    IEnumerable<SecretColumn> moduleColumns,
    IEnumerable<SecretGrainState> secretStates
)
{
    private const int BatchSize = 200;
    private const string StateFilterSql =
        $"service = '{OrleansDatabase.ServiceId}' AND grain_type = @stateName AND key_0 = 0 AND key_1 = 0";

    /// <summary>Reads each secret with <paramref name="from"/> and writes it with <paramref name="to"/>.</summary>
    public async Task ConvertAsync(SecretCipher from, SecretCipher to, CancellationToken cancellationToken)
    {
        foreach (var name in secretSettings.Select(secret => secret.Name))
        {
            if (await settings.ReadAsync(name, cancellationToken) is { } stored)
            {
                var converted = to.Protect(name, from.Unprotect(name, stored));
                await settings.TryReplaceAsync(name, stored, converted, cancellationToken);
            }
        }

        foreach (var (table, keyColumn, column, purpose) in SecretColumns.Platform.Concat(moduleColumns))
        {
            await ConvertColumnAsync(table, keyColumn, column, CreateConversion(purpose), cancellationToken);
        }

        try
        {
            foreach (var name in secretStates.Select(state => state.Name))
            {
                await ConvertStatesAsync(name, CreateConversion(SecretGrainState.GetPurpose(name)), cancellationToken);
            }
        }
        catch (DbException exception)
        {
            throw PostgresFailure.ToIOException(exception);
        }

        Func<string, string> CreateConversion(string use) => text => to.Protect(use, from.Unprotect(use, text));
    }

    private async Task ConvertColumnAsync(
        string table,
        string keyColumn,
        string column,
        Func<string, string> convert,
        CancellationToken cancellationToken
    )
    {
        var after = "";
        ImmutableArray<ColumnRow> rows;
        do
        {
            rows = await tables.ListAsync<ColumnRow>(
                $"""
                SELECT {keyColumn} AS id, {column} AS stored FROM {table}
                WHERE {keyColumn} > @after AND {column} IS NOT NULL ORDER BY {keyColumn} LIMIT {BatchSize}
                """,
                new { after },
                cancellationToken
            );
            foreach (var row in rows)
            {
                await tables.WriteAsync(
                    $"UPDATE {table} SET {column} = @converted WHERE {keyColumn} = @Id AND {column} = @Stored",
                    new
                    {
                        row.Id,
                        row.Stored,
                        converted = convert(row.Stored),
                    },
                    cancellationToken
                );
                after = row.Id;
            }
        } while (rows.Length == BatchSize);
    }

    private async Task ConvertStatesAsync(
        string stateName,
        Func<string, string> convert,
        CancellationToken cancellationToken
    )
    {
        await using var connection = await states.Source.OpenConnectionAsync(cancellationToken);
        var after = "";
        while (true)
        {
            var rows = await connection.QueryRowsAsync<StateRow>(
                $"""
                SELECT key, payload, CAST(version AS bigint) AS version FROM grain_state
                WHERE {StateFilterSql} AND key > @after ORDER BY key LIMIT {BatchSize}
                """,
                new { stateName, after },
                cancellationToken
            );
            if (rows.IsEmpty)
            {
                return;
            }

            var changes = rows.Select(row => new
                {
                    stateName,
                    row.Key,
                    row.Version,
                    converted = convert(row.Payload),
                })
                .ToList();
            await states.WriteAsync(async () =>
            {
                await using var transaction = await connection.BeginTransactionAsync(cancellationToken);

                // The version stays the same, because the state does. An active grain can therefore still write.
                var count = await connection.ExecuteAsync(
                    $"""
                    UPDATE grain_state SET payload = @converted
                    WHERE {StateFilterSql} AND key = @Key AND version = @Version
                    """,
                    changes,
                    transaction
                );
                await transaction.CommitAsync(cancellationToken);
                return count;
            });
            after = rows[^1].Key;
        }
    }

    private sealed record ColumnRow(string Id, string Stored);

    private sealed record StateRow(string Key, string Payload, long Version);
}
