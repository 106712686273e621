namespace Actors.Printing;

/// <summary>Tracks the number and size of stored files per member and per IP address, for storage quotas.</summary>
public sealed class StorageUsageStore(Tables tables, TimeProvider time)
{
    /// <summary>
    /// Adds or updates a file's storage usage, and returns the new totals for its member and IP address.
    /// </summary>
    /// <remarks>While an upload is unfinished, an update changes the size but not the expiry time.</remarks>
    /// <exception cref="DependencyUnavailableException">The database is unavailable.</exception>
    public async ValueTask<StorageUsage> RecordAndGetTotalsAsync(
        StorageUsageEntry file,
        CancellationToken cancellationToken
    )
    {
        await tables.WriteAsync(
            """
            INSERT INTO print_kept (id, file, member, address, bytes, until, upload_key)
            VALUES (@Id, @File, @Member, @Address, @Bytes, @Until, @UploadKey)
            ON CONFLICT (id) DO UPDATE SET bytes = excluded.bytes, upload_key = excluded.upload_key,
              until = CASE WHEN excluded.upload_key IS NULL THEN excluded.until ELSE print_kept.until END
            """,
            file,
            cancellationToken
        );

        // Compute the totals after the insert. Otherwise concurrent uploads could miss each other and together exceed a
        // quota.
        var totals = await tables.FindAsync<StorageUsage>(
            $"SELECT {UsageSql("member")}, {UsageSql("address")} FROM print_kept own WHERE id = @Id",
            new { file.Id, now = time.GetUtcNow() },
            cancellationToken
        );
        return totals!;
    }

    /// <summary>
    /// Deletes the storage usage entries whose own ID or file ID is <paramref name="id"/>, and all expired entries.
    /// </summary>
    /// <remarks>
    /// An unfinished upload is deleted only by its own ID or by expiry, because it still uses disk space.
    /// </remarks>
    public async ValueTask RemoveAsync(Guid id, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_kept WHERE id = @id OR (file = @id AND upload_key IS NULL) OR until < @now",
            new { id, now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>
    /// Shortens the storage reservations of earlier attempts at this upload, so that they expire within
    /// <paramref name="grace"/>. This attempt can then use their space.
    /// </summary>
    /// <returns>Whether an earlier attempt still has space reserved.</returns>
    public async ValueTask<bool> ExpireEarlierAttemptsAsync(
        StorageUsageEntry upload,
        TimeSpan grace,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        var count = await tables.WriteAsync(
            """
            UPDATE print_kept SET until = CASE WHEN until < @soon THEN until ELSE @soon END
            WHERE upload_key = @UploadKey AND id <> @Id AND until < @Until AND until > @now
            """,
            new
            {
                upload.Id,
                upload.UploadKey,
                upload.Until,
                now,
                soon = now + grace,
            },
            cancellationToken
        );
        return count > 0;
    }

    /// <summary>
    /// Returns whether an unfinished upload may continue. Returns false if its storage reservation has expired or a
    /// retry has replaced the upload.
    /// </summary>
    public ValueTask<bool> IsReservationActiveAsync(StorageUsageEntry upload, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM print_kept WHERE id = @Id AND until = @Until AND until > @now",
            new
            {
                upload.Id,
                upload.Until,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>
    /// Returns whether a file counts against an address: for 15 minutes against the one that registered it, and until
    /// it expires against the one that uploaded it.
    /// </summary>
    public ValueTask<bool> IsChargedToAsync(Guid file, string address, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM print_kept WHERE file = @file AND address = @address AND until > @now LIMIT 1",
            new
            {
                file,
                address,
                now = time.GetUtcNow(),
            },
            cancellationToken
        );

    /// <summary>Deletes the expired entries, which hold IP addresses.</summary>
    internal Task DeleteExpiredAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                "DELETE FROM print_kept WHERE id IN (SELECT id FROM print_kept WHERE until < @now LIMIT @limit)",
                new { now = time.GetUtcNow(), limit },
                cancellationToken
            )
        );

    private static string UsageSql(string owner) =>
        $"""
            (SELECT count(DISTINCT file) FROM print_kept WHERE {owner} = own.{owner} AND until > @now) AS {owner}_files,
            (SELECT CAST(coalesce(sum(bytes), 0) AS bigint) FROM print_kept
              WHERE {owner} = own.{owner} AND until > @now) AS {owner}_bytes
            """;
}
