using System.Runtime.CompilerServices;
using Actors.Privacy;
using Actors.Webhooks;

namespace Actors.Tallying.Ticketing;

/// <summary>Stores certificates, batching concurrent reads and writes. Only its own grain changes one.</summary>
public class CertificateStore : IDisposable
{
    /// <summary>The value of <c>signed_until</c> for a ticket that scanners always keep.</summary>
    internal const long Forever = long.MaxValue;

    private static readonly string s_savedColumnDefinitions =
        $"{CertificateRow.OverwrittenColumnDefinitions}, barcodes text, signed_until bigint, first_signed_until bigint";

    /// <summary>The columns that an update sets. SQLite would rewrite the indexes of unchanged keys.</summary>
    private static readonly string s_columns = string.Join(
        ", ",
        Tables
            .GetColumnNames(CertificateRow.OverwrittenColumnDefinitions)
            .Split(", ")
            .Except(["certificate", "campaign", "code"])
    );

    /// <summary>The condition that this transaction's batch of <c>@count</c> rows has written the row <c>c</c>.</summary>
    private static readonly string s_isInBatchSql = $"c.change > ({TallyCounters.Certificates.SelectSql}) - @count";

    /// <summary>
    /// The timeout for a batch of reads. Without it, one silently dropped database connection would block all later
    /// reads.
    /// </summary>
    internal static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);

    private readonly Tables _tables;
    private readonly ChangedCampaigns _changed;
    private readonly WithheldRecords _withheld;
    private readonly TimeProvider _time;
    private readonly string _lookupSql;
    private readonly Batcher<Guid, StoredCertificate> _readBatcher;
    private readonly Batcher<PendingWrite, bool> _writeBatcher;

    public CertificateStore(Tables tables, ChangedCampaigns changed, WithheldRecords withheld, TimeProvider time)
    {
        _withheld = withheld;
        _tables = tables;
        _changed = changed;
        _time = time;
        _lookupSql = $"""
            SELECT item.certificate, {CertificateRow.OuterJoinColumns}, newest.number, newest.state
            FROM {_tables.JsonRowsSql("@certificates", "certificate uuid")}
            LEFT JOIN tally_certificate c ON c.certificate = item.certificate
            LEFT JOIN tally_event newest ON newest.certificate = item.certificate
              AND newest.number = (SELECT max(number) FROM tally_event e WHERE e.certificate = item.certificate)
            """;
        _readBatcher = new Batcher<Guid, StoredCertificate>(ReadAsync);
        _writeBatcher = new Batcher<PendingWrite, bool>(WriteAsync, BulkWriteSize.MaxConcurrentCalls);
    }

    public virtual Task<StoredCertificate> FindAsync(Guid certificate) => _readBatcher.AddAsync(certificate);

    /// <summary>Inserts or updates a certificate, and its barcodes in the same transaction.</summary>
    /// <param name="hadBarcodes">Whether the previous revision had barcodes, which may have to be removed.</param>
    /// <param name="events">The webhook events to queue if it is stored.</param>
    /// <returns>False if another activation has revoked or erased the certificate, or stored a newer version.</returns>
    /// <exception cref="DependencyUnavailableException">The certificate may or may not be stored.</exception>
    /// <exception cref="RowRefusedException">Nothing was stored, for example because a barcode is taken.</exception>
    internal Task<bool> SaveAsync(
        CertificateInfo certificate,
        string code,
        bool hadBarcodes = false,
        WebhookEvent[]? events = null
    ) =>
        _writeBatcher.AddAsync(
            new PendingWrite(certificate, code, hadBarcodes || certificate.Barcodes is not null, events ?? [])
        );

    /// <summary>Inserts tickets of one campaign in one transaction, and returns them, except for those that existed.</summary>
    /// <exception cref="RowRefusedException">Nothing was stored, for example because a barcode is taken.</exception>
    internal async Task<List<CertificateInfo>> AddAsync(List<NewCertificate> rows)
    {
        var certificates = rows.ConvertAll(row => row.Certificate);
        var written = await _tables.ForBatches.InsertAsync(
            new AppendBatch(
                TallyCounters.Certificates,
                LogPositionCounter.GetPositionAt(_time.GetUtcNow()),
                "tally_certificate",
                "change",
                $"{s_savedColumnDefinitions}, import_baseline text",
                "ON CONFLICT (certificate) DO NOTHING",
                rows.ConvertAll<object?[]>(row =>
                    [.. ToSavedValues(row.Certificate, row.ShortCode), row.ImportBaseline]
                ),
                BarcodeStore.CreateIndexUpdate(_tables, certificates.FindAll(added => added.Barcodes is not null)),
                QueueIssueEvents(certificates)
            )
        );
        _changed.Add(certificates.Select(certificate => certificate.Campaign));
        _tables.Signals.Publish(TallySignals.Certificates, WebhookOutbox.SignalName);
        return [.. certificates.Where((_, index) => written.IsRowStored[index])];
    }

    /// <summary>Returns those of the UUIDs that belong to a certificate of any campaign.</summary>
    internal ValueTask<ImmutableArray<Guid>> ListExistingAsync(
        IEnumerable<Guid> ids,
        CancellationToken cancellationToken
    ) =>
        _tables.ListAsync<Guid>(
            $"""
            SELECT certificate FROM {_tables.JsonRowsSql("@ids", "wanted uuid")}
            CROSS JOIN tally_certificate WHERE certificate = wanted
            """,
            new { ids = ColumnTypes.ToJson(ids.Select(wanted => new { wanted })) },
            cancellationToken
        );

    /// <summary>Returns the certificates that changed after a cursor, in order of change. Pass 0 to get all.</summary>
    internal async Task<ReaderCertificatePage> ReadChangesAsync(
        string campaign,
        long after,
        int limit,
        ShownDetails details,
        CancellationToken cancellationToken
    )
    {
        var rows = await _tables.ListAsync<ChangeRow>(
            $"""
            SELECT {ChangeRow.GetColumns(details)} FROM tally_certificate
            WHERE campaign = @campaign AND change > @after ORDER BY change LIMIT @limit
            """,
            new
            {
                campaign,
                after,
                limit = limit + 1,
            },
            cancellationToken
        );
        var more = rows.Length > limit;
        rows = more ? rows[..limit] : rows;
        return new ReaderCertificatePage(
            rows is [.., var last] ? last.Change : after,
            more,
            [.. rows.Select(row => ToChange(row, details))]
        );
    }

    /// <summary>Returns the certificates that have a QR code that is valid at a given time or later, in pages.</summary>
    /// <remarks>A change only moves a row forward in this order, so a row can be repeated but not missed.</remarks>
    internal async IAsyncEnumerable<ImmutableArray<ReaderCertificate>> ReadSignedAsync(
        string campaign,
        DateTimeOffset from,
        int limit,
        ShownDetails details,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        var until = ColumnTypes.ToTicks(from);
        var after = 0L;
        while (true)
        {
            var rows = await _tables.ListAsync<ChangeRow>(
                $"""
                SELECT {ChangeRow.GetColumns(details)} FROM tally_certificate
                WHERE campaign = @campaign AND (signed_until, change) > (@until, @after)
                ORDER BY signed_until, change LIMIT @limit
                """,
                new
                {
                    campaign,
                    until,
                    after,
                    limit,
                },
                cancellationToken
            );
            yield return [.. rows.Select(row => ToChange(row, details))];
            if (rows.Length < limit)
            {
                yield break;
            }

            until = rows[^1].SignedUntil;
            after = rows[^1].Change;
        }
    }

    /// <summary>
    /// Returns the certificates whose short code equals <paramref name="code"/>. The code is a 40-bit hash, so several
    /// certificates can match in rare cases.
    /// </summary>
    public async Task<ImmutableArray<Guid>> FindByCodeAsync(
        string campaign,
        string code,
        CancellationToken cancellationToken
    ) =>
        await _tables.ListAsync<Guid>(
            """
            SELECT certificate FROM tally_certificate
            WHERE campaign = @campaign AND code = @code ORDER BY certificate LIMIT 10
            """,
            new { campaign, code },
            cancellationToken
        );

    /// <summary>Returns a certificate's short code, which never changes, or null if the campaign lacks it.</summary>
    public ValueTask<string?> FindCodeAsync(string campaign, Guid certificate, CancellationToken cancellationToken) =>
        _tables.FindAsync<string>(
            "SELECT code FROM tally_certificate WHERE certificate = @certificate AND campaign = @campaign",
            new { campaign, certificate },
            cancellationToken
        );

    /// <summary>Flushes the pending batches.</summary>
    public void Dispose()
    {
        GC.SuppressFinalize(this);
        _writeBatcher.Dispose();
        _readBatcher.Dispose();
    }

    private static object?[] ToSavedValues(CertificateInfo certificate, string code)
    {
        var signedUntil = certificate is { SessionId: not null, ValidityEnd: { } end }
            ? ColumnTypes.ToTicks(end)
            : Forever;
        return [.. CertificateRow.ToColumnValues(certificate, code), signedUntil, signedUntil];
    }

    private static object?[] ToLineageValues(TicketLineage? lineage) =>
        [lineage?.TicketId, lineage?.HolderId, lineage?.Ordinal];

    /// <summary>Scanners get a withheld ticket as it will be once it is erased.</summary>
    private ReaderCertificate ToChange(ChangeRow row, ShownDetails details)
    {
        if (!_withheld.Contains(ErasureKeys.AttendeeKind, row.Certificate))
        {
            return row.ToChange(details);
        }

        var erased = row with
        {
            Data = "[]",
            Metadata = "[]",
            Note = null,
            Booking = null,
            Revoked = true,
            Erased = true,
        };
        return erased.ToChange(details);
    }

    private async Task<StoredCertificate[]> ReadAsync(List<Guid> certificates)
    {
        var found = await _tables
            .ListAsync<CertificateLookupRow>(
                _lookupSql,
                new { certificates = ColumnTypes.ToJson(certificates.Select(certificate => new { certificate })) },
                CancellationToken.None
            )
            .AsTask()
            .WaitAsync(ReadTimeout, TimeProvider.System);
        var byId = found.DistinctBy(row => row.Certificate).ToDictionary(row => row.Certificate, row => row.ToStored());
        return [.. certificates.Select(certificate => byId[certificate])];
    }

    private async Task<bool[]> WriteAsync(List<PendingWrite> rows)
    {
        var newValues = string.Join(", ", s_columns.Split(", ").Select(name => "excluded." + name));
        var withBarcodes = rows.Where(row => row.AffectsBarcodes).Select(row => row.Certificate).ToList();

        // SQLite rewrites the index of every column that is set, and only an erasure changes the baseline.
        var eraseBaseline = rows.Exists(row => row.Certificate.Erased)
            ? $"""
                import_baseline = CASE WHEN NOT excluded.erased THEN tally_certificate.import_baseline
                  WHEN excluded.revoked AND NOT excluded.deleted THEN {ImportBaselineStore.GetErasedSql(_tables)} END,
                """
            : "";

        // A revocation is stored even if its revision is stale, so it must not bring back former barcodes.
        // Only an erasure, of the attendee or the buyer, changes a revoked certificate. It never lifts a revocation.
        var written = await _tables.ForBatches.InsertAsync(
            new AppendBatch(
                TallyCounters.Certificates,
                LogPositionCounter.GetPositionAt(_time.GetUtcNow()),
                "tally_certificate",
                "change",
                $"{s_savedColumnDefinitions}, ticket_id uuid, holder_id uuid, ordinal integer",
                $"""
                ON CONFLICT (certificate) DO UPDATE SET ({s_columns}, change) = ({newValues}, excluded.change),
                  {eraseBaseline}
                  signed_until = CASE WHEN excluded.signed_until > tally_certificate.signed_until
                    THEN excluded.signed_until ELSE tally_certificate.signed_until END,
                  before_import = CASE WHEN excluded.erased THEN NULL ELSE tally_certificate.before_import END,
                  barcodes = CASE WHEN excluded.revoked AND NOT excluded.deleted
                    THEN tally_certificate.barcodes ELSE excluded.barcodes END
                  WHERE CASE WHEN excluded.erased
                    THEN tally_certificate.revision < excluded.revision
                      AND (excluded.revoked OR NOT tally_certificate.revoked)
                    WHEN tally_certificate.revoked AND excluded.revoked
                    THEN tally_certificate.revision < excluded.revision
                      AND coalesce(tally_certificate.buyer_name, tally_certificate.buyer_email) IS NOT NULL
                      AND coalesce(excluded.buyer_name, excluded.buyer_email) IS NULL
                    ELSE NOT tally_certificate.revoked AND NOT tally_certificate.erased
                      AND (excluded.revoked OR (tally_certificate.revision < excluded.revision
                        AND tally_certificate.version <= excluded.version)) END
                """,
                rows.ConvertAll<object?[]>(row =>
                    [.. ToSavedValues(row.Certificate, row.Code), .. ToLineageValues(row.Certificate.Lineage)]
                ),
                BarcodeStore.CreateIndexUpdate(_tables, withBarcodes),
                QueueEvents(rows)
            )
        );
        _changed.Add(rows.Select(row => row.Certificate.Campaign));
        _tables.Signals.Publish(TallySignals.Certificates, WebhookOutbox.SignalName);
        return written.IsRowStored;
    }

    /// <summary>Queues one event for the whole insert, unless a concurrent repetition has stored all of its rows.</summary>
    private SqlStatement QueueIssueEvents(List<CertificateInfo> certificates) =>
        WebhookOutbox.Queue(
            _tables,
            new TicketWebhookEvents(ActorContext.Current, _time.GetUtcNow()).FromIssue(certificates),
            new SqlStatement(
                $"SELECT 1 FROM tally_certificate c WHERE c.campaign = @campaign AND {s_isInBatchSql}",
                new { campaign = certificates.FirstOrDefault()?.Campaign, count = certificates.Count }
            )
        );

    /// <summary>Queues the events of those rows of a batch that were stored.</summary>
    /// <remarks>The revocation that starts a replacement or a transfer is reported with the successor instead.</remarks>
    private SqlStatement QueueEvents(List<PendingWrite> rows)
    {
        var sources = rows.SelectMany(
            row => row.Events,
            (row, raised) =>
                new
                {
                    raised.Id,
                    raised.Type,
                    wanted = row.Certificate.Id,
                }
        );
        return WebhookOutbox.QueueSelected(
            _tables,
            [.. rows.SelectMany(row => row.Events)],
            new SqlStatement(
                $"""
                SELECT item.id FROM {_tables.JsonRowsSql("@sources", "id text, type text, wanted uuid")}
                CROSS JOIN tally_certificate c WHERE c.certificate = item.wanted AND {s_isInBatchSql}
                  AND NOT (item.type = @revoked AND c.is_replacement_started)
                """,
                new
                {
                    sources = ColumnTypes.ToJson(sources),
                    count = rows.Count,
                    revoked = TicketWebhookEvents.Revoked.Name,
                }
            )
        );
    }

    private sealed record PendingWrite(
        CertificateInfo Certificate,
        string Code,
        bool AffectsBarcodes,
        WebhookEvent[] Events
    );

    private sealed record ChangeRow : ReaderCertificateRow
    {
        public required long Change { get; init; }

        public required string Metadata { get; init; }

        public required long SignedUntil { get; init; }

        public required long FirstSignedUntil { get; init; }

        public static string GetColumns(ShownDetails details)
        {
            var metadata = details.IsEmpty ? "'[]'" : "metadata";
            return $"change, signed_until, first_signed_until, {ReaderColumns}, {metadata} AS metadata";
        }

        public ReaderCertificate ToChange(ShownDetails details)
        {
            var shown = details.IsEmpty ? [] : details.SelectFrom(TextPairColumn.Parse(Metadata));
            return ToChange() with
            {
                Details = shown.IsEmpty ? null : [.. shown],
                SignedUntil = SignedUntil == Forever ? null : DateTimeOffset.UnixEpoch.AddTicks(SignedUntil),
                FirstSignedUntil =
                    FirstSignedUntil < SignedUntil ? DateTimeOffset.UnixEpoch.AddTicks(FirstSignedUntil) : null,
            };
        }
    }

    /// <summary>
    /// A requested certificate and the state in its newest scan log row. If the certificate does not exist, its columns
    /// hold placeholders. If it has no log row, the number and the state are null.
    /// </summary>
    private sealed record CertificateLookupRow : CertificateRow
    {
        public required int? Number { get; init; }

        public required string? State { get; init; }

        public StoredCertificate ToStored() =>
            new(
                Campaign.Length == 0 ? null : ToCertificate(),
                Number ?? 0,
                ColumnTypes.FromJsonOrNull<AdmissionState>(State) ?? AdmissionState.Empty
            );
    }
}
