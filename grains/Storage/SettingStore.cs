namespace Actors.Storage;

/// <summary>Small named values and secrets that all processes share.</summary>
internal sealed class SettingStore(Tables tables)
{
    private const string Select = "SELECT value FROM setting WHERE name = @name";

    public ValueTask<byte[]?> ReadAsync(string name, CancellationToken cancellationToken) =>
        tables.FindAsync(Select, new { name }, row => row.Bytes(0), cancellationToken);

    /// <summary>The value; where there is none, the one that <paramref name="create"/> makes. Of many that try at once one wins, and all get its value.</summary>
    public async ValueTask<byte[]> GetOrCreateAsync(
        string name,
        Func<byte[]> create,
        CancellationToken cancellationToken
    ) =>
        await ReadAsync(name, cancellationToken)
        ?? (
            await tables.WriteAsync(
                $"INSERT INTO setting (name, value) VALUES (@name, @value) ON CONFLICT (name) DO NOTHING; {Select}",
                new { name, value = create() },
                row => row.Bytes(0),
                cancellationToken
            )
        )[0];
}
