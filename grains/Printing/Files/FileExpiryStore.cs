namespace Actors.Printing;

/// <summary>Stores the PIN and expiry time of every print file, including files that were never uploaded.</summary>
/// <remarks>
/// The cleanup job uses this table to find expired files. A row is added before the file is created and removed after
/// the file is deleted, so a crash never leaves a file without a row. If a user deletes a file, its row stays until the
/// expiry time. A row also has the owner's member ID, by which an erasure finds the member's files.
/// </remarks>
public sealed class FileExpiryStore(Tables tables, TimeProvider time)
{
    /// <summary>Records a file that is about to be created, and that its owner is active.</summary>
    /// <remarks>The owner's row is updated at most once a day, so that uploads rarely wait for an import.</remarks>
    internal async Task AddNewAsync(
        string pin,
        DateTimeOffset expiresAt,
        long? member,
        CancellationToken cancellationToken
    )
    {
        var now = time.GetUtcNow();
        await tables.WriteAsync(
            """
            INSERT INTO print_file_expiry (pin, expires_at, member, created_at) VALUES (@pin, @expiresAt, @member, @now)
            ON CONFLICT (pin, expires_at) DO UPDATE SET member = excluded.member;
            UPDATE print_member SET used_at = @now WHERE id = @member AND used_at < @yesterday
            """,
            new
            {
                pin,
                expiresAt,
                member,
                now,
                yesterday = now.AddDays(-1),
            },
            cancellationToken
        );
    }

    /// <summary>Deletes this PIN's rows whose expiry time is <paramref name="now"/> or earlier.</summary>
    internal async Task RemoveExpiredAsync(string pin, DateTimeOffset now, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "DELETE FROM print_file_expiry WHERE pin = @pin AND expires_at <= @now",
            new { pin, now },
            cancellationToken
        );

    /// <summary>Returns the PINs of the files whose expiry time has passed.</summary>
    internal ValueTask<ImmutableArray<string>> ListExpiredPinsAsync(CancellationToken cancellationToken) =>
        ListPinsAsync("SELECT DISTINCT pin FROM print_file_expiry WHERE expires_at <= @now", cancellationToken);

    /// <summary>
    /// Returns the unexpired PINs that are missing from the help desk's file list. The result includes the PINs of
    /// files that were deleted or never uploaded.
    /// </summary>
    internal ValueTask<ImmutableArray<string>> ListPinsMissingFromFileListAsync(CancellationToken cancellationToken) =>
        ListPinsAsync(
            """
            SELECT pin FROM print_file_expiry WHERE expires_at > @now
            EXCEPT SELECT pin FROM print_file WHERE expires_at > @now
            """,
            cancellationToken
        );

    /// <summary>Returns the PINs that these members' files have or had, newest first.</summary>
    internal ValueTask<ImmutableArray<OwnedPin>> ListOwnedPinsAsync(
        IEnumerable<long> members,
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<OwnedPin>(
            $"""
            SELECT pin, member FROM print_file_expiry
            WHERE member IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})
            ORDER BY expires_at DESC LIMIT @limit
            """,
            new { rows = ColumnTypes.ToJson(members.Select(id => new { id })), limit },
            cancellationToken
        );

    /// <summary>Returns the PINs whose owners are no longer in the list of members, newest first.</summary>
    internal ValueTask<ImmutableArray<OwnedPin>> ListPinsOfFormerMembersAsync(
        int limit,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<OwnedPin>(
            """
            SELECT pin, member FROM print_file_expiry
            WHERE member IS NOT NULL AND NOT EXISTS (SELECT 1 FROM print_member WHERE id = print_file_expiry.member)
            ORDER BY expires_at DESC LIMIT @limit
            """,
            new { limit },
            cancellationToken
        );

    internal async Task RemoveOwnerAsync(string pin, long member, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            "UPDATE print_file_expiry SET member = NULL WHERE pin = @pin AND member = @member",
            new { pin, member },
            cancellationToken
        );

    /// <summary>Returns a time before which no existing file was created, or null if there are no files.</summary>
    internal ValueTask<DateTimeOffset?> FindOldestCreationAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT created_at FROM print_file_expiry ORDER BY created_at LIMIT 1",
            parameters: null,
            cancellationToken
        );

    private ValueTask<ImmutableArray<string>> ListPinsAsync(string sql, CancellationToken cancellationToken) =>
        tables.ListAsync<string>(sql, new { now = time.GetUtcNow() }, cancellationToken);
}

/// <summary>A PIN that a member's file has or had.</summary>
internal sealed record OwnedPin(string Pin, long Member);
