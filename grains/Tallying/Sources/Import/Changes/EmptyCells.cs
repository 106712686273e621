using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Finds the optional values that a valid row leaves empty. A missing column is not empty.</summary>
/// <remarks>Kept columns, dates and the category are not listed, because a row always states them.</remarks>
/// <param name="stored">The ticket's pairs, without copies of barcodes.</param>
/// <param name="booking">The row's booking, which other rows of its order may have completed.</param>
internal sealed class EmptyCells(PlannedRow row, TicketFields stored, Booking booking)
{
    private TicketHolder Holder => field ??= TicketHolder.Read(stored.Data, stored.Metadata);

    /// <summary>The baseline has no value for a barcode, but the last row's identity shows which one it had.</summary>
    public static IEnumerable<PlannedRow> RemoveImportedBarcodes(PlanDraft draft) =>
        draft
            .AcceptedRows.Where(LacksBarcodeOfTicket)
            .Select(row =>
                row with
                {
                    RemovedBarcode = Array.Find(row.Ticket!.Barcodes!, barcode =>
                        draft.Baselines.HashIdentity(PlannedRow.GetIdentity(barcode))
                        == draft.Baselines.FindIdentity(row.CertificateId)
                    ),
                }
            );

    public static bool LacksBarcodeOfTicket(PlannedRow row) =>
        row is { IsValid: true, IsTransfer: false, Barcode: null }
        && TicketIndex.HasBarcode(row.Ticket)
        && row.HasEmptyCell(AttendeeFields.Barcode);

    /// <summary>Returns each value with the one that the ticket has, which can be empty too.</summary>
    public IEnumerable<ImportedValue> List() =>
        ListPairs()
            .Where(value => !IsInAnotherCell(value.Current))
            .Concat(ListNameAndType())
            .Concat(ListBookingValues());

    private static ImportedValue Create(string key, ImportField field, string current) =>
        new(key, field.Label, InFile: "", current);

    private IEnumerable<ImportedValue> ListPairs()
    {
        if (row.HasEmptyCell(AttendeeFields.Email))
        {
            yield return CreatePair(HolderKeys.Email, AttendeeFields.Email, Holder.Email);
        }

        if (row.HasEmptyCell(AttendeeFields.TicketNumber))
        {
            var number = TicketKeys.ReadReference(stored.Metadata);
            yield return CreatePair(TicketKeys.Reference, AttendeeFields.TicketNumber, number);
        }

        if (row.HasEmptyCell(AttendeeFields.Company))
        {
            yield return CreatePair(HolderKeys.Company, AttendeeFields.Company, Holder.Company);
        }

        if (row.HasEmptyCell(AttendeeFields.LatinName))
        {
            yield return CreatePair(HolderKeys.LatinName, AttendeeFields.LatinName, Holder.LatinName);
        }

        static ImportedValue CreatePair(string key, ImportField column, string current) =>
            Create(ImportedValue.GetMetadataKey(key), column, current);
    }

    private IEnumerable<ImportedValue> ListNameAndType()
    {
        // A ticket without a name shows its buyer's, so removing that one would only change the QR code.
        if (
            row.Key.Name.Length == 0
            && AreAllEmpty(AttendeeFields.Name, AttendeeFields.GivenName, AttendeeFields.Surname)
            && (!Holder.HasName || Holder.Name.Full != booking.BuyerName)
        )
        {
            yield return Create(ImportedValue.NameKey, AttendeeFields.Name, Holder.Name.Full);
        }

        if (row.HasEmptyCell(AttendeeFields.Type))
        {
            yield return Create(ImportedValue.TypeKey, AttendeeFields.Type, row.Ticket?.Type ?? "");
        }
    }

    private IEnumerable<ImportedValue> ListBookingValues()
    {
        var current = row.Ticket?.Booking ?? Booking.None;
        if (row.HasEmptyCell(AttendeeFields.BookingReference))
        {
            yield return Create(ImportedValue.BookingKey, AttendeeFields.BookingReference, current.Reference);
        }

        if (booking.BuyerName.Length == 0 && AreAllEmpty(AttendeeFields.BuyerName, AttendeeFields.BuyerGivenName))
        {
            yield return Create(ImportedValue.BuyerNameKey, AttendeeFields.BuyerName, current.BuyerName);
        }

        // A quantity makes the attendee the buyer, whose address is then in the attendee's cell.
        var isOwnBuyer = booking is { Reference: "", BuyerName: not "" } && !HasColumn(AttendeeFields.BuyerName);
        var hasNoAddress = isOwnBuyer
            ? AreAllEmpty(AttendeeFields.BuyerEmail, AttendeeFields.Email)
            : row.HasEmptyCell(AttendeeFields.BuyerEmail);
        if (booking.BuyerEmail.Length == 0 && hasNoAddress)
        {
            yield return Create(ImportedValue.BuyerEmailKey, AttendeeFields.BuyerEmail, current.BuyerEmail);
        }
    }

    /// <summary>A kept column can hold a value under a synonym, and an export has a column for each synonym.</summary>
    private bool IsInAnotherCell(string value) =>
        value.Length > 0
        && (
            row.Incoming.ExportedTicket is null
                ? row.Incoming.ListMetadata().Any(pair => pair.Value == value)
                : row.Result.Source.Cells.Contains(value, StringComparer.Ordinal)
        );

    private bool HasColumn(ImportField field) => row.Incoming.Context.Table.Columns[field] > 0;

    private bool AreAllEmpty(params ImportField[] fields) =>
        Array.Exists(fields, HasColumn) && Array.TrueForAll(fields, one => !HasColumn(one) || row.HasEmptyCell(one));
}
