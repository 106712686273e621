namespace Actors.Tallying.Attendees;

/// <summary>Stores what <see cref="TicketHolder"/> reads from the tickets that version 2.0.0 has written.</summary>
/// <remarks>
/// It names its own tables and columns, because it runs before the later scripts. Tickets keep their revisions and QR
/// codes, so phones have nothing to download.
/// </remarks>
internal static class HolderConversion
{
    private const int RowsPerRead = 1_000;

    public static RowConversion Step { get; } = new("013-holders", RunAsync);

    private static async Task RunAsync(ConversionTables tables)
    {
        TicketRow? last = null;
        do
        {
            var rows = await tables.ListAsync<TicketRow>(
                $"""
                SELECT campaign, change, certificate, data, metadata, booking_reference, buyer_name, buyer_email,
                  booking
                FROM tally_certificate WHERE (campaign, change) > (@campaign, @change) AND NOT erased
                ORDER BY campaign, change LIMIT {RowsPerRead}
                """,
                new { campaign = last?.Campaign ?? "", change = last?.Change ?? 0 }
            );
            await WriteAsync(tables, [.. rows.Select(row => row.ToAttendeeOrNull()).OfType<Attendee>()]);
            last = rows.LastOrDefault();
        } while (last is not null);
    }

    private static async Task WriteAsync(ConversionTables tables, List<Attendee> attendees)
    {
        const string Key = "certificate uuid";
        var addresses = attendees.Select(one => new { Certificate = one.Certificate.Id, HolderEmail = one.Email });
        await tables.UpdateAsync("tally_certificate", Key, "holder_email text", addresses);

        const string ListColumns = "name text, email text, name_key text, surname_key text, search_key text";
        await tables.UpdateAsync("tally_attendee", Key, ListColumns, attendees.Select(AttendeeTexts.From));
    }

    private sealed record TicketRow(
        string Campaign,
        long Change,
        Guid Certificate,
        string Data,
        string Metadata,
        string? BookingReference,
        string? BuyerName,
        string? BuyerEmail,
        Guid? Booking
    )
    {
        public Attendee? ToAttendeeOrNull()
        {
            try
            {
                var certificate = new CertificateInfo(
                    Certificate,
                    Campaign,
                    TextPairColumn.Parse(Data),
                    TextPairColumn.Parse(Metadata),
                    ValidityStart: null,
                    ValidityEnd: null,
                    Version: 0,
                    Revoked: false,
                    QrText: "",
                    Booking: Booking is { } id
                        ? new Booking(id, BookingReference ?? "", BuyerName ?? "", BuyerEmail ?? "")
                        : null
                );
                return new Attendee(certificate, []);
            }
            catch (JsonException)
            {
                // One corrupt certificate must not keep the installation from starting.
                return null;
            }
        }
    }
}
