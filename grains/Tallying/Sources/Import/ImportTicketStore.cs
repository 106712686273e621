namespace Actors.Tallying.Sources;

/// <summary>Reads the tickets that an import can concern, without reading all those of past sessions.</summary>
public sealed class ImportTicketStore(Tables tables)
{
    private const int TicketsPerRead = 2_000;

    /// <summary>Returns the IDs of the tickets that are for one of the sessions, or for none.</summary>
    internal ValueTask<ImmutableArray<Guid>> ListCurrentAsync(
        string campaign,
        IEnumerable<Guid> sessions,
        CancellationToken cancellationToken
    ) =>
        ListTicketIdsAsync(
            $"""
            SELECT certificate FROM tally_certificate
            WHERE campaign = @campaign AND signed_until = {CertificateStore.Forever}
            UNION ALL {SelectBySession}
            """,
            new { campaign, sessions = ToJson(sessions) },
            cancellationToken
        );

    /// <summary>Returns the IDs of the sessions' tickets that have one of the keys, and of a few others.</summary>
    internal ValueTask<ImmutableArray<Guid>> FindAsync(
        string campaign,
        TicketLookups lookups,
        CancellationToken cancellationToken
    )
    {
        var names = ToColumnValues(lookups.Names);
        var numbers = ToColumnValues(lookups.Numbers).ConvertAll(number => number.TrimStart('0'));
        return ListTicketIdsAsync(
            $"""
            SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}
            UNION ALL {SelectBySession}
            UNION ALL SELECT certificate FROM tally_barcode
              WHERE campaign = @campaign AND hash IN {tables.JsonValuesSql("@barcodes")}
            UNION ALL SELECT certificate FROM tally_certificate
              WHERE campaign = @campaign AND session_id IS NOT NULL AND import_baseline IS NOT NULL
                AND {ImportBaselineStore.GetIdentitySql(tables)} IN {tables.JsonValuesSql("@identities")}
            UNION ALL SELECT c.certificate FROM tally_certificate c
              WHERE c.campaign = @campaign AND {TicketStore.RecipientKeySql} IN {tables.JsonValuesSql("@addresses")}
            {(names.Count + numbers.Count > 0 ? $"UNION ALL {SelectByNameOrNumber}" : "")}
            """,
            new
            {
                campaign,
                ids = ToJson(lookups.Certificates),
                sessions = ToJson(lookups.Sessions),
                barcodes = ColumnTypes.ToJson(lookups.Barcodes),
                identities = ColumnTypes.ToJson(lookups.Identities),
                addresses = ColumnTypes.ToJson(lookups.Addresses.Select(WithoutNul)),
                names = ColumnTypes.ToJson(names),
                numbers = ColumnTypes.ToJson(numbers),
                nil = Guid.Empty,
            },
            cancellationToken
        );
    }

    /// <summary>Returns all certificates of some tickets.</summary>
    internal async Task<List<ImportedCertificate>> ReadAsync(
        IEnumerable<Guid> ticketIds,
        CancellationToken cancellationToken
    )
    {
        var wanted = $"SELECT wanted FROM {tables.JsonRowsSql("@ids", "wanted uuid")}";
        var all = new List<ImportedCertificate>();
        foreach (var ids in ticketIds.Chunk(TicketsPerRead))
        {
            var page = await tables.ListAsync(
                $"""
                SELECT {CertificateRow.AliasedColumns}, c.change, c.import_baseline,
                  EXISTS (SELECT 1 FROM tally_walk_in w WHERE w.certificate = {TicketSql.HolderId("c")}) AS is_walk_in
                FROM tally_certificate c WHERE c.certificate IN (
                  {wanted} UNION ALL SELECT certificate FROM tally_certificate WHERE ticket_id IN ({wanted}))
                """,
                new { ids = ToJson(ids) },
                (Row row) => new ImportedCertificate(row.ToCertificate(), row.Change, row.ImportBaseline, row.IsWalkIn),
                cancellationToken
            );
            all.AddRange(page);
        }

        return all;
    }

    private string SelectBySession =>
        $"""
            SELECT certificate FROM tally_certificate WHERE session_id IS NOT NULL
              AND session_id IN (SELECT wanted FROM {tables.JsonRowsSql("@sessions", "wanted uuid")})
            """;

    /// <summary>
    /// The attendee list has the keys. It lacks the changes after its cursor and the certificates that were replaced,
    /// so all tickets are selected for which that matters.
    /// </summary>
    private string SelectByNameOrNumber =>
        $"""
            SELECT certificate FROM tally_attendee
              WHERE campaign = @campaign AND name_key IN {tables.JsonValuesSql("@names")}
            UNION ALL SELECT certificate FROM tally_attendee
              WHERE campaign = @campaign AND session_id IS NOT NULL AND reference IS NOT NULL
                AND ltrim(reference, '0') IN {tables.JsonValuesSql("@numbers")}
            UNION ALL SELECT certificate FROM tally_certificate WHERE campaign = @campaign
              AND change > coalesce((SELECT change FROM tally_attendee_cursor WHERE campaign = @campaign), 0)
            UNION ALL SELECT later.certificate FROM tally_certificate later CROSS JOIN tally_certificate earlier
              WHERE later.ticket_id > @nil AND later.campaign || '' = @campaign
                AND {TicketSql.Precedes("earlier", "later")} AND NOT earlier.erased
                AND (earlier.data <> later.data OR earlier.metadata <> later.metadata)
            """;

    private static string ToJson(IEnumerable<Guid> ids) => ColumnTypes.ToJson(ids.Select(wanted => new { wanted }));

    private static List<string> ToColumnValues(IEnumerable<string> keys) =>
        [.. keys.Where(key => key.Length > 0).Select(key => ColumnText.Truncate(key))];

    private static string WithoutNul(string text) => text.Replace("\0", "", StringComparison.Ordinal);

    private ValueTask<ImmutableArray<Guid>> ListTicketIdsAsync(
        string selectCertificates,
        object parameters,
        CancellationToken cancellationToken
    ) =>
        // The concatenation makes the query find its rows by ID, not by an index on the campaign.
        tables.ListAsync<Guid>(
            $"""
            SELECT DISTINCT {TicketSql.TicketId("found")} AS ticket_id FROM tally_certificate found
            WHERE found.certificate IN ({selectCertificates}) AND found.campaign || '' = @campaign
            """,
            parameters,
            cancellationToken
        );

    private sealed record Row : CertificateRow
    {
        public required long Change { get; init; }

        public required string? ImportBaseline { get; init; }

        public required bool IsWalkIn { get; init; }
    }
}

/// <param name="Change">The position of its last change.</param>
/// <param name="Baseline">See <see cref="ImportBaselineStore"/>.</param>
internal sealed record ImportedCertificate(CertificateInfo Certificate, long Change, string? Baseline, bool IsWalkIn);
