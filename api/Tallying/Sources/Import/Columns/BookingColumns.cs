using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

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
    public static void ShareBuyers(IEnumerable<PersonRow> rows)
    {
        foreach (var order in rows.Where(row => row.Booking is not null).GroupBy(row => row.Booking!.Id))
        {
            if (order.Where(HasBuyer).Select(row => row.Booking).Distinct().ToList() is not [var only])
            {
                continue;
            }

            foreach (var row in order)
            {
                row.Booking = only;
            }
        }
    }

    private static bool HasBuyer(PersonRow row) => row.Booking is not { BuyerName: "", BuyerEmail: "" };

    private static bool IsPlaceholder(string cell) =>
        !cell.Any(char.IsLetterOrDigit) || s_placeholders.Contains(NameKey.From(cell));
}
