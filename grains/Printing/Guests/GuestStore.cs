namespace Actors.Printing;

/// <summary>Stores the settings of guest printing, and which device and address each guest's file came from.</summary>
public sealed class GuestStore(Tables tables, TimeProvider time)
{
    private const string FileColumns = "file, pin, device, address, until";

    public async Task<GuestSettings> ReadSettingsAsync(CancellationToken cancellationToken) =>
        await tables.FindAsync<GuestSettings>(
            "SELECT is_enabled, sheets_per_device, sheets_per_address, sheets_in_total FROM print_guest_setting",
            parameters: null,
            cancellationToken
        ) ?? GuestSettings.Default;

    public async Task SaveSettingsAsync(GuestSettings settings, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO print_guest_setting (id, is_enabled, sheets_per_device, sheets_per_address, sheets_in_total)
            VALUES (1, @IsEnabled, @SheetsPerDevice, @SheetsPerAddress, @SheetsInTotal)
            ON CONFLICT (id) DO UPDATE SET is_enabled = excluded.is_enabled,
              sheets_per_device = excluded.sheets_per_device, sheets_per_address = excluded.sheets_per_address,
              sheets_in_total = excluded.sheets_in_total
            """,
            settings,
            cancellationToken
        );

    public async Task AddFileAsync(GuestFile file, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            $"""
            INSERT INTO print_guest_file ({FileColumns}) VALUES (@File, @Pin, @Device, @Address, @Until)
            ON CONFLICT (file) DO NOTHING
            """,
            file,
            cancellationToken
        );

    /// <summary>Returns the unexpired records of those files that guests sent.</summary>
    public ValueTask<ImmutableArray<GuestFile>> ListFilesAsync(
        IEnumerable<Guid> files,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<GuestFile>(
            $"""
            SELECT {FileColumns} FROM print_guest_file
            WHERE file IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id uuid")}) AND until > @now
            """,
            new { rows = ColumnTypes.ToJson(files.Select(id => new { id })), now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Returns the IDs of a device's files that have or had this upper-case PIN.</summary>
    public ValueTask<ImmutableArray<Guid>> ListFileIdsAsync(
        string device,
        string pin,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<Guid>(
            "SELECT file FROM print_guest_file WHERE device = @device AND pin = @pin",
            new { device, pin },
            cancellationToken
        );

    /// <summary>Counts the guests' files that still use storage, by device and address.</summary>
    public ValueTask<ImmutableArray<GuestUsage>> CountStoredFilesAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<GuestUsage>(
            """
            SELECT guest.device, guest.address, count(*) AS amount FROM print_guest_file guest
            WHERE EXISTS (SELECT 1 FROM print_kept kept WHERE kept.file = guest.file AND kept.until > @now)
            GROUP BY guest.device, guest.address
            """,
            new { now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Counts the unexpired records, including those of deleted files, by device and address.</summary>
    public ValueTask<ImmutableArray<GuestUsage>> CountRecordsAsync(CancellationToken cancellationToken) =>
        tables.ListAsync<GuestUsage>(
            """
            SELECT device, address, count(*) AS amount FROM print_guest_file WHERE until > @now
            GROUP BY device, address
            """,
            new { now = time.GetUtcNow() },
            cancellationToken
        );

    /// <summary>Returns today's sheets of guests, less releases and refunds, by device and address.</summary>
    public ValueTask<ImmutableArray<GuestUsage>> ListSheetsOfTodayAsync(
        TimeZoneInfo zone,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<GuestUsage>(
            """
            SELECT guest.device, guest.address,
              CAST(sum(fact.sheets - fact.released - coalesce(refund.sheets, 0)) AS bigint) AS amount
            FROM print_fact fact
            LEFT JOIN print_grant refund ON refund.member = fact.member AND refund.id = fact.id
            LEFT JOIN print_guest_file guest ON guest.file = fact.file AND guest.until > @since
            WHERE fact.member = @account AND fact.at >= @since
            GROUP BY guest.device, guest.address
            """,
            new { account = GuestAccount.Id, since = zone.ToInstant(zone.ToLocalTime(time.GetUtcNow()).Date) },
            cancellationToken
        );

    /// <summary>Deletes the expired records, which hold IP addresses.</summary>
    internal Task DeleteExpiredAsync(CancellationToken cancellationToken) =>
        Tables.DeleteInBatchesAsync(limit =>
            tables.WriteAsync(
                """
                DELETE FROM print_guest_file
                WHERE file IN (SELECT file FROM print_guest_file WHERE until <= @now LIMIT @limit)
                """,
                new { now = time.GetUtcNow(), limit },
                cancellationToken
            )
        );
}
