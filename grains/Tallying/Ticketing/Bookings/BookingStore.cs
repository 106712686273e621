namespace Actors.Tallying.Ticketing;

/// <summary>Reads bookings from their certificates.</summary>
public sealed class BookingStore(Tables tables)
{
    /// <summary>
    /// The condition that <c>@contact</c> is the whole booking reference or buyer's address of the attendee <c>a</c>.
    /// Its <see cref="NameKey"/> in <c>@contactKey</c> rules out most attendees without reading their certificates.
    /// </summary>
    internal const string HasContactSql = """
        (replace(a.search_key, @contactKey, '') <> a.search_key AND EXISTS (
          SELECT 1 FROM tally_certificate c WHERE c.certificate = a.certificate
            AND lower(@contact) IN (lower(c.booking_reference), lower(c.buyer_email))))
        """;

    private const int RowsPerRead = 1_000;

    /// <summary>
    /// Returns a booking's unrevoked tickets, named ones first. Of a booking that is too large, it returns one more
    /// than <see cref="BookingRules.MaxTickets"/>.
    /// </summary>
    public async Task<ImmutableArray<CertificateInfo>> ListTicketsAsync(
        string campaign,
        Guid booking,
        CancellationToken cancellationToken
    ) => [.. (await ListPrintableAsync(campaign, booking, cancellationToken)).Select(ticket => ticket.Certificate)];

    /// <inheritdoc cref="ListTicketsAsync"/>
    public async Task<ImmutableArray<PrintableTicket>> ListPrintableAsync(
        string campaign,
        Guid booking,
        CancellationToken cancellationToken
    )
    {
        var tickets = await tables.ListAsync(
            $"""
            SELECT {PrintableTicketRow.PrintableColumns} FROM tally_certificate c
            WHERE c.campaign = @campaign AND c.booking = @booking AND NOT c.revoked LIMIT {BookingRules.MaxTickets + 1}
            """,
            new { campaign, booking },
            (PrintableTicketRow row) => row.ToPrintable(),
            cancellationToken
        );
        return
        [
            .. tickets
                .OrderBy(ticket => ticket.Certificate.NameOrEmpty.Length == 0)
                .ThenBy(ticket => NameKey.From(ticket.Certificate.NameOrEmpty), StringComparer.Ordinal)
                .ThenBy(ticket => ticket.Certificate.Id),
        ];
    }

    /// <summary>Returns the copies of a booking's buyer, including those on revoked tickets.</summary>
    internal ValueTask<ImmutableArray<BuyerCopy>> ListBuyerCopiesAsync(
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
    internal ValueTask<ImmutableArray<BuyerCopy>> ReadBuyerCopiesAsync(
        BuyerCopy? after,
        CancellationToken cancellationToken
    ) =>
        tables.ListAsync<BuyerCopy>(
            $"""
            {BuyerCopy.SelectSql} AND (c.campaign, c.change) > (@campaign, @change)
            ORDER BY c.campaign, c.change LIMIT {RowsPerRead}
            """,
            new { campaign = after?.Campaign ?? "", change = after?.Change ?? 0 },
            cancellationToken
        );

    /// <summary>Returns the buyers that the latest imports replaced, and that an undo would bring back.</summary>
    /// <param name="booking">The only booking to read, or null for all.</param>
    internal IAsyncEnumerable<BuyerCopy> ReadFormerBuyersAsync(Guid? booking, CancellationToken cancellationToken) =>
        KeysetPaging
            .ReadAsync<FormerTicketRow>(last =>
                tables.ListAsync<FormerTicketRow>(
                    $"""
                    SELECT c.import_id, c.certificate, c.before_import, c.buyer_name, c.buyer_email, c.booking,
                      {BuyerCopy.CampaignNameSql} AS campaign_name
                    FROM tally_certificate c
                    WHERE c.import_id IS NOT NULL AND (c.import_id, c.certificate) > (@import, @certificate)
                      AND c.before_import LIKE @pattern
                    ORDER BY c.import_id, c.certificate LIMIT {RowsPerRead}
                    """,
                    new
                    {
                        import = last?.ImportId ?? Guid.Empty,
                        certificate = last?.Certificate ?? Guid.Empty,
                        pattern = $"%{booking}%",
                    },
                    cancellationToken
                )
            )
            .SelectMany(page => page.Select(row => row.FindFormerBuyer()).OfType<BuyerCopy>());

    /// <summary>Removes the buyer from the values that undoing an import would restore.</summary>
    internal async Task EraseFormerBuyerAsync(Guid certificate, CancellationToken cancellationToken)
    {
        var stored = await tables.FindAsync<string>(
            """
            SELECT before_import FROM tally_certificate WHERE certificate = @certificate AND before_import IS NOT NULL
            """,
            new { certificate },
            cancellationToken
        );
        if (ColumnTypes.FromJsonOrNull<TicketBeforeImport>(stored) is not { Usage.Ticket.Booking: { } booking } before)
        {
            return;
        }

        var ticket = before.Usage.Ticket with { Booking = new(booking.Id, booking.Reference) };
        var erased = ColumnTypes.ToJson(before with { Usage = before.Usage with { Ticket = ticket } });
        await tables.WriteAsync(
            """
            UPDATE tally_certificate SET before_import = @erased
            WHERE certificate = @certificate AND before_import = @stored
            """,
            new
            {
                certificate,
                stored,
                erased,
            },
            cancellationToken
        );
    }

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
