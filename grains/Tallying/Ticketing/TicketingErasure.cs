namespace Actors.Tallying.Ticketing;

/// <summary>The statements with which erasure and retention change the tables of this area.</summary>
internal static class TicketingErasure
{
    /// <summary>The tables that both anonymising and deleting a campaign empty.</summary>
    public static ImmutableArray<CampaignTable> PersonalTables { get; } =
    [new("tally_barcode", "hash"), new("tally_shop", "campaign")];

    /// <summary>The tables that only deleting a campaign empties.</summary>
    public static ImmutableArray<CampaignTable> OtherTables { get; } =
    [new("tally_walk_in", "certificate", isKeyUnique: true)];

    /// <summary>Erases certificates without their grains, so their campaign must be closed.</summary>
    /// <remarks>Run it after advancing the certificates' counter by at least their number.</remarks>
    public static SqlStatement AnonymiseCertificates(Tables tables, IEnumerable<Guid> certificates) =>
        new(
            $"""
            UPDATE tally_certificate
            SET {CertificateRow.ErasePersonalDataSql}, barcodes = NULL, erased = TRUE,
              import_baseline = NULL,
              revision = revision + 1, change = ({TallyCounters.Certificates.SelectSql}) - item.step
            FROM {tables.JsonRowsSql("@rows", "wanted uuid, step int")} WHERE certificate = item.wanted
            """,
            new { rows = ColumnTypes.ToJson(certificates.Select((wanted, step) => new { wanted, step })) }
        );

    public static SqlStatement DeleteCertificates(Tables tables, IEnumerable<Guid> certificates) =>
        new(
            """
            DELETE FROM tally_certificate WHERE certificate IN @ids
            """,
            new { ids = tables.SelectIds(certificates) }
        );

    /// <summary>Removes the reader's name from the next walk-ins that still have it.</summary>
    public static SqlStatement AnonymiseWalkIns(string campaign, int limit) =>
        new(
            $"""
            UPDATE tally_walk_in SET reader_name = @name WHERE certificate IN (
              SELECT certificate FROM tally_walk_in WHERE campaign = @campaign AND reader_name <> @name LIMIT {limit})
            """,
            new { campaign, name = AnonymousReaders.Name }
        );
}
