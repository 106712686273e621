namespace Actors.Permits;

/// <summary>Stores the source and the mapping that were entered in the console, and how far sources are read.</summary>
/// <param name="options">Null in a host that has only the stores.</param>
public sealed class DossierSourceStore(Tables tables, SecretCipher cipher, IOptions<PermitOptions>? options = null)
{
    public static SecretColumn TokenColumn { get; } = new("permit_source", "name", "token", "dossier-source-token");

    /// <summary>Returns the connection to démarche numérique, or null if there is none.</summary>
    public async Task<DemarcheConnection?> ReadConnectionAsync(CancellationToken cancellationToken)
    {
        var row = await tables.FindAsync<ConnectionRow>(
            "SELECT address, procedure_number, token FROM permit_source WHERE address IS NOT NULL",
            parameters: null,
            cancellationToken
        );
        if (row is null)
        {
            return null;
        }

        var token = cipher.Unprotect(TokenColumn.Purpose, row.Token);
        return new DemarcheConnection(new Uri(row.Address), row.ProcedureNumber, token);
    }

    /// <summary>Returns the saved mapping, or the default one. With Kinto, that is work-in-france's.</summary>
    public async Task<DossierMapping> ReadMappingAsync(CancellationToken cancellationToken)
    {
        var json = await tables.FindAsync<string>(
            "SELECT mapping FROM permit_source",
            parameters: null,
            cancellationToken
        );
        var fallback = options?.Value.Source is null ? DossierMapping.Default : DossierMapping.WorkInFrance;
        return json is null ? fallback : DossierCodec.Decode<DossierMapping>(Encoding.UTF8.GetBytes(json));
    }

    /// <summary>Replaces the connection and the mapping together. A null connection removes the stored one.</summary>
    public async Task SaveAsync(
        DemarcheConnection? connection,
        DossierMapping mapping,
        CancellationToken cancellationToken
    ) =>
        await tables.WriteAndSignalAsync(
            [PermitScheduler.SignalName],
            """
            INSERT INTO permit_source (name, address, procedure_number, token, mapping)
            VALUES ('source', @address, @procedureNumber, @token, @mapping)
            ON CONFLICT (name) DO UPDATE SET address = excluded.address, procedure_number = excluded.procedure_number,
              token = excluded.token, mapping = excluded.mapping
            """,
            new
            {
                address = connection?.Address.AbsoluteUri,
                procedureNumber = connection?.ProcedureNumber,
                token = connection is null ? null : cipher.Protect(TokenColumn.Purpose, connection.Token),
                mapping = Encoding.UTF8.GetString(DossierCodec.Encode(mapping)),
            },
            cancellationToken
        );

    public async Task<bool> HasConnectionAsync(CancellationToken cancellationToken) =>
        await FindAddressAsync(cancellationToken) is not null;

    /// <summary>Returns the address of the connected site, or null. It does not need to decrypt the token.</summary>
    internal ValueTask<string?> FindAddressAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<string>("SELECT address FROM permit_source", parameters: null, cancellationToken);

    /// <summary>Returns the cursor, or null unless it was saved with this fingerprint of the settings.</summary>
    internal ValueTask<SourceCursor?> FindCursorAsync(string fingerprint, CancellationToken cancellationToken) =>
        tables.FindAsync<SourceCursor>(
            "SELECT changes, pending_deletions, deletions FROM permit_source_cursor WHERE fingerprint = @fingerprint",
            new { fingerprint },
            cancellationToken
        );

    /// <summary>Returns the origin of the source that was synchronized last, or null if dossiers are unread.</summary>
    internal ValueTask<string?> FindCompleteOriginAsync(CancellationToken cancellationToken) =>
        tables.FindAsync<string>(
            "SELECT complete_origin FROM permit_source_cursor WHERE complete_origin IS NOT NULL",
            parameters: null,
            cancellationToken
        );

    /// <summary>Returns when the last finished synchronization with these settings began, or null.</summary>
    internal ValueTask<DateTimeOffset?> FindReadUntilAsync(string fingerprint, CancellationToken cancellationToken) =>
        tables.FindAsync<DateTimeOffset?>(
            "SELECT read_until FROM permit_source_cursor WHERE fingerprint = @fingerprint",
            new { fingerprint },
            cancellationToken
        );

    /// <param name="completeOrigin">The source's origin if all its dossiers have been read, otherwise null.</param>
    /// <param name="readUntil">When the synchronization began, or null if it has not finished.</param>
    internal async Task SaveCursorAsync(
        string fingerprint,
        SourceCursor cursor,
        string? completeOrigin,
        CancellationToken cancellationToken,
        DateTimeOffset? readUntil = null
    ) =>
        await tables.WriteAsync(
            """
            INSERT INTO permit_source_cursor
              (name, fingerprint, changes, pending_deletions, deletions, complete_origin, read_until)
            VALUES ('source', @fingerprint, @Changes, @PendingDeletions, @Deletions, @completeOrigin, @readUntil)
            ON CONFLICT (name) DO UPDATE SET fingerprint = excluded.fingerprint, changes = excluded.changes,
              pending_deletions = excluded.pending_deletions, deletions = excluded.deletions,
              complete_origin = excluded.complete_origin, read_until = excluded.read_until
            """,
            new
            {
                fingerprint,
                cursor.Changes,
                cursor.PendingDeletions,
                cursor.Deletions,
                completeOrigin,
                readUntil,
            },
            cancellationToken
        );

    /// <summary>Makes the next synchronization read all dossiers.</summary>
    internal async Task DeleteCursorAsync(CancellationToken cancellationToken) =>
        await tables.WriteAsync("DELETE FROM permit_source_cursor", parameters: null, cancellationToken);

    /// <summary>Returns the readings of the current and the earlier sources, by their origins.</summary>
    internal async Task<Dictionary<string, SourceReading>> ListReadingsAsync(CancellationToken cancellationToken)
    {
        var rows = await tables.ListAsync<ReadingRow>(
            "SELECT origin, current_until, unread FROM permit_source_reading",
            parameters: null,
            cancellationToken
        );
        return rows.ToDictionary(row => row.Origin, row => row.ToReading(), StringComparer.Ordinal);
    }

    internal async Task SaveReadingAsync(string origin, SourceReading reading, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            INSERT INTO permit_source_reading (origin, current_until, unread) VALUES (@origin, @CurrentUntil, @unread)
            ON CONFLICT (origin) DO UPDATE SET current_until = excluded.current_until, unread = excluded.unread
            """,
            new
            {
                origin,
                reading.CurrentUntil,
                unread = Encoding.UTF8.GetString(DossierCodec.Encode(reading.Unread)),
            },
            cancellationToken
        );

    /// <summary>Deletes the readings of the earlier sources that have no dossier left.</summary>
    internal async Task DeleteUnusedReadingsAsync(string currentOrigin, CancellationToken cancellationToken) =>
        await tables.WriteAsync(
            """
            DELETE FROM permit_source_reading WHERE origin <> @currentOrigin
              AND NOT EXISTS (SELECT 1 FROM permit_case c WHERE c.origin = permit_source_reading.origin)
            """,
            new { currentOrigin },
            cancellationToken
        );

    private sealed record ConnectionRow(string Address, int ProcedureNumber, string Token);

    private sealed record ReadingRow(string Origin, DateTimeOffset CurrentUntil, string Unread)
    {
        public SourceReading ToReading() =>
            new(CurrentUntil, DossierCodec.Decode<Dictionary<long, DateTimeOffset>>(Encoding.UTF8.GetBytes(Unread)));
    }
}
