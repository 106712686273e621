namespace Actors.Tallying.Privacy;

/// <summary>Finds the copies of buyers on certificates, with the emails that went to them.</summary>
internal sealed class BuyerCopyStore(Tables tables)
{
    private const int RowsPerRead = 1_000;

    /// <summary>Returns the copies of a booking's buyer, including those on revoked tickets.</summary>
    public ValueTask<ImmutableArray<BuyerCopy>> ListBuyerCopiesAsync(
        string campaign,
        Guid booking,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<BuyerCopy>(
            $"{BuyerCopy.SelectSql} AND c.campaign = @campaign AND c.booking = @booking",
            new { campaign, booking },
            cancellationToken
        );

    /// <summary>Returns the next page of the buyers of all campaigns. The last page is empty.</summary>
    /// <remarks>The index of bookings names the campaigns that have any, so other tickets are not read.</remarks>
    public ValueTask<ImmutableArray<BuyerCopy>> ReadBuyerCopiesAsync(
        TextFilter filter,
        BuyerCopy? after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<BuyerCopy>(
            $"""
            {BuyerCopy.SelectSql} AND (c.campaign, c.change) > (@campaign, @change)
              AND c.campaign IN (SELECT b.campaign FROM tally_certificate b WHERE b.booking IS NOT NULL)
              AND {TextFilter.ToSql(tables, "@filter", "c.buyer_name", "c.buyer_email", "c.booking_reference")}
            ORDER BY c.campaign, c.change LIMIT {RowsPerRead}
            """,
            new
            {
                filter = filter.Parameter,
                campaign = after?.Campaign ?? "",
                change = after?.Change ?? 0,
            },
            cancellationToken
        );

    /// <summary>Returns the buyers that the latest imports replaced, and that an undo would bring back.</summary>
    /// <param name="booking">The only booking to read, or null for all.</param>
    public IAsyncEnumerable<BuyerCopy> ReadFormerBuyersAsync(
        TextFilter filter,
        Guid? booking,
        CancellationToken cancellationToken
    ) =>
        KeysetPaging
            .ReadAsync<FormerTicketRow>(last =>
                tables.ListAsync<FormerTicketRow>(
                    $"""
                    SELECT c.import_id, c.certificate, c.before_import, c.buyer_name, c.buyer_email, c.booking,
                      {BuyerCopy.CampaignNameSql} AS campaign_name
                    FROM tally_certificate c
                    WHERE c.import_id IS NOT NULL AND (c.import_id, c.certificate) > (@import, @certificate)
                      AND c.before_import LIKE @pattern AND {TextFilter.ToSql(tables, "@filter", "c.before_import")}
                    ORDER BY c.import_id, c.certificate LIMIT {RowsPerRead}
                    """,
                    new
                    {
                        import = last?.ImportId ?? Guid.Empty,
                        certificate = last?.Certificate ?? Guid.Empty,
                        pattern = $"%{booking}%",
                        filter = filter.Parameter,
                    },
                    cancellationToken
                )
            )
            .SelectMany(page => page.Select(row => row.FindFormerBuyer()).OfType<BuyerCopy>());

    private sealed record FormerTicketRow(
        Guid ImportId,
        Guid Certificate,
        string BeforeImport,
        string? BuyerName,
        string? BuyerEmail,
        Guid? Booking,
        string CampaignName
    )
    {
        public BuyerCopy? FindFormerBuyer()
        {
            var ticket = ColumnTypes.FromJson<TicketBeforeImport>(BeforeImport).Usage.Ticket;
            if (ticket.Booking is not { } former || former is { BuyerName: "", BuyerEmail: "" })
            {
                return null;
            }

            var isCurrent =
                (former.Id, former.BuyerName, former.BuyerEmail) == (Booking, BuyerName ?? "", BuyerEmail ?? "");
            return isCurrent
                ? null
                : new(
                    ticket.Campaign,
                    CampaignName,
                    Change: 0,
                    Certificate,
                    former.Id,
                    former.Reference,
                    former.BuyerName,
                    former.BuyerEmail,
                    MailId: null,
                    MailAddress: null,
                    HasOwnAddress: false,
                    HasMessages: false
                );
        }
    }
}
