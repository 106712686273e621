using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Reads the bookings of a file's rows.</summary>
internal static class BookingColumns
{
    /// <summary>What shops write for a ticket without an order. It must not make one booking of strangers.</summary>
    private static readonly string[] s_placeholders = ["0", "NA", "NONE", "NULL", "INFOREQUESTED"];

    /// <summary>Returns a row's booking, or null if it has none.</summary>
    /// <param name="readCell">Returns the row's cell for a field.</param>
    public static Booking? Read(Func<ImportField, string> readCell, CertificateSecret secret)
    {
        var reference = readCell(AttendeeFields.BookingReference);
        var email = readCell(AttendeeFields.BuyerEmail);
        var given = readCell(AttendeeFields.BuyerGivenName);
        var name = readCell(AttendeeFields.BuyerName);
        if (given.Length > 0 && !PersonName.HasPart(name, given))
        {
            name = PersonName.Join(given, name);
        }

        return BookingRules.Create(
            secret,
            IsPlaceholder(reference) || ImportTable.IsRounded(reference) ? "" : ColumnText.Truncate(reference),
            IsPlaceholder(name) ? "" : ColumnText.Truncate(name),
            email.Length > 0 && MailAddresses.IsValid(email) ? email : ""
        );
    }

    /// <summary>Completes the rows of shops that name the buyer only once in each order.</summary>
    public static List<IncomingTicket> ShareBuyers(List<IncomingTicket> rows)
    {
        var withOneBuyer = rows.Where(HasBuyer)
            .Select(row => row.Booking)
            .OfType<Booking>()
            .Distinct()
            .GroupBy(booking => booking.Id)
            .Where(order => order.Count() == 1)
            .ToDictionary(order => order.Key, order => order.First());
        return rows.ConvertAll(row =>
            row.Booking is { } own && withOneBuyer.TryGetValue(own.Id, out var shared) && shared != own
                ? row with
                {
                    Booking = shared,
                }
                : row
        );
    }

    private static bool HasBuyer(IncomingTicket row) => row.Booking is not { BuyerName: "", BuyerEmail: "" };

    private static bool IsPlaceholder(string cell) =>
        !cell.Any(char.IsLetterOrDigit) || s_placeholders.Contains(NameKey.From(cell));
}
