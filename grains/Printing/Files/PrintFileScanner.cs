namespace Actors.Printing;

/// <summary>Finds print files by reading their grain state from the database.</summary>
/// <remarks>A table scan is used instead of an index, so that reserving a PIN needs no extra write.</remarks>
internal sealed class PrintFileScanner(OrleansDatabase database, TimeProvider time)
{
    private static readonly JsonStateSerializer s_serializer = new();

    public Task<ImmutableArray<string>> ListExpiredAsync(CancellationToken cancellationToken) =>
        ListAsync(file => file.ExpiresAt <= time.GetUtcNow(), cancellationToken);

    /// <summary>Returns the PINs of the files that match a predicate.</summary>
    /// <exception cref="DependencyUnavailableException">The database is unavailable.</exception>
    public async Task<ImmutableArray<string>> ListAsync(
        Func<StoredPrintFile, bool> predicate,
        CancellationToken cancellationToken
    )
    {
        var pins = ImmutableArray.CreateBuilder<string>();
        await using var connection = await database.Source.OpenConnectionAsync(cancellationToken);
        await using var command = connection.CreateCommand();
        command.CommandText = $"""
            SELECT key, payload FROM grain_state
            WHERE service = '{OrleansDatabase.ServiceId}' AND grain_type = '{PrintFileState.Name}'
            """;
        await using var rows = await command.ExecuteReaderAsync(cancellationToken);
        while (await rows.ReadAsync(cancellationToken))
        {
            if (Parse(rows.GetString(1)) is { } file && predicate(file))
            {
                pins.Add(rows.GetString(0).Split(':')[1]);
            }
        }

        return pins.DrainToImmutable();
    }

    private static StoredPrintFile? Parse(string state)
    {
        try
        {
            return s_serializer.Deserialize<PrintFileState>(BinaryData.FromString(state)).File;
        }
        catch (JsonException)
        {
            // Skip corrupt state, which the grain cannot load either.
            return null;
        }
    }
}
