using System.Runtime.CompilerServices;

namespace Actors.Tallying.Sources;

/// <summary>Reads the tickets that an import can concern, and finds them by indexed keys.</summary>
public sealed class ImportTicketStore(Tables tables)
{
    private const int TicketsPerRead = 1_000;

    private static readonly string s_selectSql = $"""
        SELECT {CertificateRow.AliasedColumns}, c.change, c.import_baseline,
          EXISTS (SELECT 1 FROM tally_walk_in w WHERE w.certificate = {TicketSql.HolderId("c")}) AS is_walk_in
        FROM tally_certificate c
        """;

    internal async Task<int> CountAsync(string campaign, CancellationToken cancellationToken) =>
        (int)
            await tables.FindAsync<long>(
                "SELECT count(*) FROM tally_certificate WHERE campaign = @campaign",
                new { campaign },
                cancellationToken
            );

    internal ValueTask<bool> HasMoreThanAsync(string campaign, int count, CancellationToken cancellationToken) =>
        tables.FindAsync<bool>(
            "SELECT 1 FROM tally_certificate WHERE campaign = @campaign LIMIT 1 OFFSET @count",
            new { campaign, count },
            cancellationToken
        );

    /// <summary>
    /// Returns the certificates that lookups by name or number can miss. Those use the attendee list, which lacks the
    /// changes after its cursor, and the values of certificates that were replaced.
    /// </summary>
    internal ValueTask<ImmutableArray<Guid>> ListOutsideIndexAsync(
        string campaign,
        CancellationToken cancellationToken
    ) =>
        // The concatenation keeps the query on the index of later certificates.
        tables.ListAsync<Guid>(
            $"""
            SELECT certificate FROM tally_certificate
            WHERE campaign = @campaign
              AND change > coalesce((SELECT change FROM tally_attendee_cursor WHERE campaign = @campaign), 0)
            UNION ALL
            SELECT later.certificate FROM tally_certificate later CROSS JOIN tally_certificate earlier
            WHERE later.ticket_id > @nil AND later.campaign || '' = @campaign
              AND {TicketSql.Precedes("earlier", "later")} AND NOT earlier.erased
              AND (earlier.data <> later.data OR earlier.metadata <> later.metadata)
            """,
            new { campaign, nil = Guid.Empty },
            cancellationToken
        );

    /// <summary>Returns the certificates that have one of the keys, and a few others.</summary>
    /// <param name="closedSessions">The sessions in which holders and bookings are not looked for.</param>
    internal ValueTask<ImmutableArray<Guid>> FindAsync(
        string campaign,
        TicketLookups lookups,
        IEnumerable<Guid> closedSessions,
        CancellationToken cancellationToken
    )
    {
        var isOpen = $"(session_id IS NULL OR session_id NOT IN ({SelectIds("@closed")}))";
        var hasAddress = $"c.campaign = @campaign AND {TicketStore.RecipientKeySql} IN";
        return tables.ListAsync<Guid>(
            $"""
            SELECT certificate FROM tally_certificate WHERE certificate IN ({SelectIds("@ids")})
            UNION ALL
            SELECT certificate FROM tally_barcode
            WHERE campaign = @campaign AND hash IN {tables.JsonValuesSql("@barcodes")}
            UNION ALL
            SELECT certificate FROM tally_certificate
            WHERE campaign = @campaign AND import_baseline IS NOT NULL
              AND {ImportBaselineStore.GetIdentitySql(tables)} IN {tables.JsonValuesSql("@identities")}
            UNION ALL
            SELECT certificate FROM tally_attendee
            WHERE campaign = @campaign AND reference IS NOT NULL
              AND ltrim(reference, '0') IN {tables.JsonValuesSql("@numbers")}
            UNION ALL
            SELECT certificate FROM tally_attendee
            WHERE campaign = @campaign AND name_key IN {tables.JsonValuesSql("@names")}
            UNION ALL
            SELECT certificate FROM tally_attendee
            WHERE campaign = @campaign AND name_key IN {tables.JsonValuesSql("@holderNames")} AND {isOpen}
            UNION ALL
            SELECT certificate FROM tally_certificate c WHERE {hasAddress} {tables.JsonValuesSql("@addresses")}
            UNION ALL
            SELECT certificate FROM tally_certificate c
            WHERE {hasAddress} {tables.JsonValuesSql("@holderAddresses")} AND {isOpen}
            UNION ALL
            SELECT certificate FROM tally_certificate
            WHERE campaign = @campaign AND booking IN ({SelectIds("@bookings")}) AND {isOpen}
            """,
            new
            {
                campaign,
                closed = ToJson(closedSessions),
                ids = ToJson(lookups.Certificates),
                barcodes = ColumnTypes.ToJson(lookups.Barcodes),
                identities = ColumnTypes.ToJson(lookups.Identities),
                numbers = ColumnTypes.ToJson(ToColumnValues(lookups.Numbers).Select(number => number.TrimStart('0'))),
                names = ColumnTypes.ToJson(ToColumnValues(lookups.Names)),
                holderNames = ColumnTypes.ToJson(ToColumnValues(lookups.HolderNames)),
                addresses = ColumnTypes.ToJson(lookups.Addresses.Select(WithoutNul)),
                holderAddresses = ColumnTypes.ToJson(lookups.HolderAddresses.Select(WithoutNul)),
                bookings = ToJson(lookups.Bookings),
            },
            cancellationToken
        );
    }

    /// <summary>Counts the unrevoked tickets of sessions. A session without any is left out.</summary>
    internal async Task<Dictionary<Guid, int>> CountBySessionAsync(
        IEnumerable<Guid> sessions,
        CancellationToken cancellationToken
    )
    {
        var rows = await tables.ListAsync<SessionCount>(
            $"""
            SELECT session_id, count(*) AS total FROM tally_certificate
            WHERE session_id IS NOT NULL AND session_id IN ({SelectIds("@sessions")}) AND NOT revoked
            GROUP BY session_id
            """,
            new { sessions = ToJson(sessions) },
            cancellationToken
        );
        return rows.ToDictionary(row => row.SessionId, row => (int)row.Total);
    }

    /// <summary>Returns all certificates of the tickets to which some certificates belong.</summary>
    internal async IAsyncEnumerable<ImportedCertificate> ReadAsync(
        string campaign,
        IEnumerable<Guid> certificates,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var ticketIds = $"SELECT {TicketSql.TicketIdOf("wanted")} FROM {tables.JsonRowsSql("@ids", "wanted uuid")}";
        foreach (var ids in certificates.Chunk(TicketsPerRead))
        {
            var page = await tables.ListAsync<Row>(
                $"""
                {s_selectSql} WHERE c.certificate IN (
                  {ticketIds} UNION ALL SELECT certificate FROM tally_certificate WHERE ticket_id IN ({ticketIds}))
                """,
                new { ids = ToJson(ids) },
                cancellationToken
            );
            foreach (var row in page.Where(row => row.Campaign == campaign))
            {
                yield return row.ToImported();
            }
        }
    }

    /// <summary>Returns a campaign's certificates in the order of their last changes.</summary>
    internal async IAsyncEnumerable<ImportedCertificate> ReadAllAsync(
        string campaign,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var after = 0L;
        ImmutableArray<Row> page;
        do
        {
            page = await tables.ListAsync<Row>(
                $"{s_selectSql} WHERE campaign = @campaign AND change > @after ORDER BY change LIMIT {TicketsPerRead}",
                new { campaign, after },
                cancellationToken
            );
            foreach (var row in page)
            {
                after = row.Change;
                yield return row.ToImported();
            }
        } while (page.Length == TicketsPerRead);
    }

    private static string ToJson(IEnumerable<Guid> ids) => ColumnTypes.ToJson(ids.Select(wanted => new { wanted }));

    private static IEnumerable<string> ToColumnValues(IEnumerable<string> keys) =>
        keys.Where(key => key.Length > 0).Select(key => ColumnText.Truncate(key));

    private static string WithoutNul(string text) => text.Replace("\0", "", StringComparison.Ordinal);

    private string SelectIds(string parameter) => $"SELECT wanted FROM {tables.JsonRowsSql(parameter, "wanted uuid")}";

    private sealed record SessionCount(Guid SessionId, long Total);

    private sealed record Row : CertificateRow
    {
        public required long Change { get; init; }

        public required string? ImportBaseline { get; init; }

        public required bool IsWalkIn { get; init; }

        public ImportedCertificate ToImported() => new(ToCertificate(), Change, ImportBaseline, IsWalkIn);
    }
}

/// <param name="Change">The position of its last change.</param>
/// <param name="Baseline">See <see cref="ImportBaselineStore"/>.</param>
internal sealed record ImportedCertificate(CertificateInfo Certificate, long Change, string? Baseline, bool IsWalkIn);
