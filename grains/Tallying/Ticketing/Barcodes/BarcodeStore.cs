namespace Actors.Tallying.Ticketing;

/// <summary>
/// Reads the index from barcodes to certificates, batching concurrent reads. <see cref="CertificateStore"/> writes the
/// index in the same transaction as the certificates.
/// </summary>
public sealed class BarcodeStore : IDisposable
{
    private readonly Tables _tables;
    private readonly Batcher<BarcodeKey, BarcodeMatch> _ownerBatcher;
    private readonly Batcher<string, BarcodeKinds> _kindsBatcher;

    public BarcodeStore(Tables tables)
    {
        _tables = tables;
        _ownerBatcher = new Batcher<BarcodeKey, BarcodeMatch>(ReadOwnersAsync);
        _kindsBatcher = new Batcher<string, BarcodeKinds>(ReadKindsAsync);
    }

    /// <summary>Returns the certificate that has a barcode, even if it is revoked, or null if there is none.</summary>
    public async Task<Guid?> FindOwnerAsync(
        string campaign,
        BarcodeHash barcode,
        CancellationToken cancellationToken
    ) => (await FindAsync(campaign, barcode, cancellationToken)).Owner;

    public Task<BarcodeMatch> FindAsync(string campaign, BarcodeHash barcode, CancellationToken cancellationToken) =>
        _ownerBatcher.AddAsync(new BarcodeKey(campaign, barcode.Value)).WaitAsync(cancellationToken);

    /// <summary>Returns whether one of the barcodes belongs to a certificate other than the given one.</summary>
    internal async Task<bool> IsAnyTakenAsync(string campaign, BarcodeHash[] barcodes, Guid except)
    {
        var owners = await Task.WhenAll(
            barcodes.Select(barcode => FindOwnerAsync(campaign, barcode, CancellationToken.None))
        );
        return Array.Exists(owners, owner => owner is not null && owner != except);
    }

    /// <summary>Returns which kinds of barcodes a campaign has. The cost does not depend on their number.</summary>
    public Task<BarcodeKinds> GetKindsAsync(string campaign, CancellationToken cancellationToken) =>
        _kindsBatcher.AddAsync(campaign).WaitAsync(cancellationToken);

    /// <summary>Counts a campaign's guessable barcodes, including those of revoked certificates.</summary>
    public ValueTask<int> CountGuessableAsync(string campaign, CancellationToken cancellationToken) =>
        _tables.FindAsync<int>(
            "SELECT count(*) FROM tally_barcode WHERE campaign = @campaign AND is_guessable",
            new { campaign },
            cancellationToken
        );

    /// <summary>Finishes the pending reads.</summary>
    public void Dispose()
    {
        _ownerBatcher.Dispose();
        _kindsBatcher.Dispose();
    }

    /// <summary>
    /// Returns the statements that update the index after certificates were written. They violate the primary key
    /// if another certificate has one of the barcodes.
    /// </summary>
    /// <remarks>
    /// The write of a certificate is skipped if its revision is stale. The statements therefore apply only to those
    /// certificates whose stored barcodes are the requested ones.
    /// </remarks>
    internal static SqlStatement CreateIndexUpdate(Tables tables, List<CertificateInfo> certificates)
    {
        if (certificates.Count == 0)
        {
            return SqlStatement.None;
        }

        var written = certificates.ConvertAll(certificate => new
        {
            Certificate = certificate.Id,
            Barcodes = ToColumnValue(certificate.Barcodes) ?? "",
        });
        var added = certificates.SelectMany(certificate =>
            (certificate.Barcodes ?? []).Select(barcode => new
            {
                Certificate = certificate.Id,
                Barcodes = ToColumnValue(certificate.Barcodes),
                Hash = barcode.Value,
                barcode.IsGuessable,
            })
        );
        var writtenRows = tables.JsonRowsSql("@written", "certificate uuid, barcodes text");
        var addedRows = tables.JsonRowsSql(
            "@added",
            "certificate uuid, barcodes text, hash text, is_guessable boolean"
        );
        return new SqlStatement(
            $"""
            DELETE FROM tally_barcode WHERE certificate IN (
              SELECT c.certificate FROM {writtenRows} JOIN tally_certificate c ON c.certificate = item.certificate
              WHERE coalesce(c.barcodes, '') = item.barcodes);
            INSERT INTO tally_barcode (campaign, hash, certificate, is_guessable)
            SELECT c.campaign, item.hash, c.certificate, item.is_guessable
            FROM {addedRows} JOIN tally_certificate c ON c.certificate = item.certificate
            WHERE c.barcodes = item.barcodes;
            """,
            new { written = ColumnTypes.ToJson(written), added = ColumnTypes.ToJson(added) }
        );
    }

    /// <summary>Returns the value of the column <c>tally_certificate.barcodes</c>.</summary>
    internal static string? ToColumnValue(BarcodeHash[]? barcodes) =>
        barcodes is null or [] ? null : ColumnTypes.ToJson(barcodes);

    private async Task<BarcodeMatch[]> ReadOwnersAsync(List<BarcodeKey> keys)
    {
        var rows = await ReadWithTimeoutAsync<OwnerRow>(
            $"""
            SELECT item.campaign, item.hash, b.certificate, CASE WHEN b.certificate IS NOT NULL THEN FALSE
              ELSE EXISTS (SELECT 1 FROM tally_shop s WHERE s.campaign = item.campaign) END AS may_be_in_shop
            FROM {_tables.JsonRowsSql("@keys", "campaign text, hash text")}
            LEFT JOIN tally_barcode b ON b.campaign = item.campaign AND b.hash = item.hash
            """,
            new { keys = ColumnTypes.ToJson(keys.Distinct()) }
        );
        var owners = rows.ToDictionary(
            row => new BarcodeKey(row.Campaign, row.Hash),
            row => new BarcodeMatch(row.Certificate, row.MayBeInShop)
        );
        return [.. keys.Select(key => owners[key])];
    }

    private async Task<BarcodeKinds[]> ReadKindsAsync(List<string> campaigns)
    {
        var kinds = new Dictionary<string, BarcodeKinds>();
        foreach (var campaign in campaigns.Distinct())
        {
            var rows = await ReadWithTimeoutAsync<BarcodeKinds>(
                """
                SELECT EXISTS (SELECT 1 FROM tally_barcode WHERE campaign = @campaign) AS has_any,
                  EXISTS (SELECT 1 FROM tally_barcode WHERE campaign = @campaign AND is_guessable) AS has_guessable,
                  EXISTS (SELECT 1 FROM tally_shop WHERE campaign = @campaign) AS has_shop
                """,
                new { campaign }
            );
            kinds[campaign] = rows[0];
        }

        return [.. campaigns.Select(campaign => kinds[campaign])];
    }

    private Task<ImmutableArray<T>> ReadWithTimeoutAsync<T>(string sql, object parameters) =>
        _tables
            .ListAsync<T>(sql, parameters, CancellationToken.None)
            .AsTask()
            .WaitAsync(CertificateStore.ReadTimeout, TimeProvider.System);

    private sealed record BarcodeKey(string Campaign, string Hash);

    private sealed record OwnerRow(string Campaign, string Hash, Guid? Certificate, bool MayBeInShop);
}
