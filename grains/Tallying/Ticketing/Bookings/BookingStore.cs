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
}
