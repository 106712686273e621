namespace Actors.Storage;

/// <summary>Stores small named values that all processes share. For keys, use <see cref="SecretStore"/>.</summary>
public sealed class SettingStore(Tables tables)
{
    private const string SelectSql = "SELECT value FROM setting WHERE name = @name";

    public ValueTask<byte[]?> ReadAsync(string name, CancellationToken cancellationToken) =>
        tables.FindAsync<byte[]>(SelectSql, new { name }, cancellationToken);

    /// <summary>
    /// Returns the stored value, or stores the result of <paramref name="create"/> if there is none. Concurrent callers
    /// all receive the value that was stored first.
    /// </summary>
    public async ValueTask<byte[]> GetOrCreateAsync(
        string name,
        Func<byte[]> create,
        CancellationToken cancellationToken
    )
    {
        if (await ReadAsync(name, cancellationToken) is { } existing)
        {
            return existing;
        }

        var stored = await tables.WriteAsync<byte[]>(
            $"INSERT INTO setting (name, value) VALUES (@name, @value) ON CONFLICT (name) DO NOTHING; {SelectSql}",
            new { name, value = create() },
            cancellationToken
        );
        return stored[0];
    }

    /// <summary>Stores a value, whether or not there is one.</summary>
    public async Task SaveAsync(string name, byte[] value, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO setting (name, value) VALUES (@name, @value)
            ON CONFLICT (name) DO UPDATE SET value = excluded.value
            """,
            new { name, value },
            cancellationToken
        );

    /// <summary>Replaces a value. Returns false if the stored value is not <paramref name="expected"/>.</summary>
    public async Task<bool> TryReplaceAsync(
        string name,
        byte[] expected,
        byte[] value,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAsync(
            "UPDATE setting SET value = @value WHERE name = @name AND value = @expected",
            new
            {
                name,
                expected,
                value,
            },
            cancellationToken
        ) == 1;
}
