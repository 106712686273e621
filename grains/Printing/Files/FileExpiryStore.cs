namespace Actors.Printing;

/// <summary>Stores the PIN and expiry time of every print file, including files that were never uploaded.</summary>
/// <remarks>
/// The cleanup job uses this table to find expired files. A row is added before the file is created and removed after
/// the file is deleted, so a crash never leaves a file without a row. If a user deletes a file, its row stays until the
/// expiry time. Rows hold no personal data.
/// </remarks>
internal sealed class FileExpiryStore(Tables tables, TimeProvider time)
{
    private const string Columns = "pin text, expires_at bigint";

    /// <summary>Records the PIN and expiry time of each file, unless they are already recorded.</summary>
    public async Task AddAsync(
        IEnumerable<(string Pin, DateTimeOffset ExpiresAt)> files,
        CancellationToken cancellationToken
    )
    {
        var rows = files.Select(file => new { file.Pin, ExpiresAt = ColumnTypes.ToTicks(file.ExpiresAt) });
        await tables.WriteAsync(
            $"""
            INSERT INTO print_file_expiry (pin, expires_at)
            SELECT * FROM {tables.JsonRowsSql("@rows", Columns)} WHERE true
            ON CONFLICT (pin, expires_at) DO NOTHING
            """,
            new { rows = ColumnTypes.ToJson(rows) },
            cancellationToken
        );
    }

    /// <summary>Deletes this PIN's rows whose expiry time is <paramref name="now"/> or earlier.</summary>
    public async Task RemoveExpiredAsync(string pin, DateTimeOffset now, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_file_expiry WHERE pin = @pin AND expires_at <= @now",
            new { pin, now },
            cancellationToken
        );

    /// <summary>Returns the PINs of the files whose expiry time has passed.</summary>
    public ValueTask<ImmutableArray<string>> ListExpiredPinsAsync(CancellationToken cancellationToken) =>
        ListPinsAsync("SELECT DISTINCT pin FROM print_file_expiry WHERE expires_at <= @now", cancellationToken);

    /// <summary>
    /// Returns the unexpired PINs that are missing from the help desk's file list. The result includes the PINs of
    /// files that were deleted or never uploaded.
    /// </summary>
    public ValueTask<ImmutableArray<string>> ListPinsMissingFromFileListAsync(CancellationToken cancellationToken) =>
        ListPinsAsync(
            """
            SELECT pin FROM print_file_expiry WHERE expires_at > @now
            EXCEPT SELECT pin FROM print_file WHERE expires_at > @now
            """,
            cancellationToken
        );

    private ValueTask<ImmutableArray<string>> ListPinsAsync(string sql, CancellationToken cancellationToken) =>
        tables.ListAsync<string>(sql, new { now = time.GetUtcNow() }, cancellationToken);
}
