namespace Actors.Printing;

/// <summary>Stores the PIN and expiry time of every print file, including files that were never uploaded.</summary>
/// <remarks>
/// A row is added before the file's grain state is written, and removed after that state is cleared. A crash can
/// therefore leave a row without a file, but never a file that the cleanup cannot find. The row of a file that is
/// deleted early stays until its expiry time. It holds no personal data.
/// </remarks>
internal sealed class FileExpiryStore(Tables tables, TimeProvider time)
{
    private const string Columns = "pin text, expires_at bigint";

    /// <summary>Adds the rows that do not exist yet.</summary>
    public async Task AddAsync(
        IEnumerable<(string Pin, DateTimeOffset ExpiresAt)> files,
        CancellationToken cancellationToken
    )
    {
        var rows = files.Select(file => new { file.Pin, ExpiresAt = ColumnTypes.ToTicks(file.ExpiresAt) });
        await tables.WriteAsync(
            $"""
            INSERT INTO print_file_expiry (pin, expires_at)
            SELECT * FROM {tables.JsonRows("@rows", Columns)} WHERE true
            ON CONFLICT (pin, expires_at) DO NOTHING
            """,
            new { rows = ColumnTypes.Json(rows) },
            cancellationToken
        );
    }

    /// <summary>Removes the rows of a PIN that expire at or before <paramref name="now"/>.</summary>
    public async Task RemoveExpiredAsync(string pin, DateTimeOffset now, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_file_expiry WHERE pin = @pin AND expires_at <= @now",
            new { pin, now },
            cancellationToken
        );

    /// <summary>Returns the PINs that have an expired row.</summary>
    public ValueTask<ImmutableArray<string>> ListExpiredAsync(CancellationToken cancellationToken) =>
        ListPinsAsync("SELECT DISTINCT pin FROM print_file_expiry WHERE expires_at <= @now", cancellationToken);

    /// <summary>
    /// Returns the unexpired PINs that are missing from <see cref="PrintFileList"/>. They include files that were
    /// deleted or never uploaded.
    /// </summary>
    public ValueTask<ImmutableArray<string>> ListUnlistedAsync(CancellationToken cancellationToken) =>
        ListPinsAsync(
            """
            SELECT pin FROM print_file_expiry WHERE expires_at > @now
            EXCEPT SELECT pin FROM print_file WHERE expires_at > @now
            """,
            cancellationToken
        );

    private ValueTask<ImmutableArray<string>> ListPinsAsync(string sql, CancellationToken cancellationToken) =>
        tables.ListAsync(
            sql,
            new { now = time.GetUtcNow() },
            row => row.GetString(row.GetOrdinal("pin")),
            cancellationToken
        );
}
