using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>The first step of an import: reads a table as tickets. It uses no I/O and no clock.</summary>
public static class AttendeeFileReader
{
    /// <param name="known">Supplies the ticket types, the barcodes to hide, and how names were read before.</param>
    /// <exception cref="TooManyTicketsException">The quantities add up to too many tickets.</exception>
    public static IncomingFile Read(ImportTable table, EventTickets known)
    {
        var exported = new ExportedTickets(table, known.Tickets, known.Rules.GetCurrent());
        table = table with { IsOwnExport = table.Rows.Any(row => exported.Find(row) is not null) };
        var barcodeColumn = table.Columns[AttendeeFields.Barcode];
        var detector = new BarcodeDetector(table.Rows.Select(row => row[barcodeColumn]), known);
        var zone = TimeZones.Find(known.Rules.GetCurrent().Event.TimeZone);
        var questions = new QuestionList(table);
        var context = AttendeeCellFormats.Resolve(new(table, zone, detector, known.Secret), known, questions);
        table = context.Table;

        var screening = new RowScreening(table, questions, StatusChoices.ForTickets, context.ShowCell);
        GroupRowScreening.Ask(table, questions, screening);
        var types = new TicketTypeMatcher(known.Rules, hasBalances: table.Columns[AttendeeFields.EntriesLeft] > 0);
        types.Ask(questions, table.Columns[AttendeeFields.Type], ListTypeLabels(table, screening, detector));
        var names = new NameColumns(table, questions, known);

        var reader = new AttendeeRowReader(context, screening, types, names, exported, new StoredTexts(known.Tickets));
        var rows = BookingColumns.ShareBuyers([.. table.Rows.Select(reader.Read)]);
        rows = new SessionColumns(context, known, questions).Assign(rows);
        var tickets = new QuantityColumn(table, known.Secret).Expand(rows, questions);
        if (!table.IsOwnExport && ListsPasses(table, tickets, known.Rules.GetCurrent()))
        {
            UnusedDates.Mention(table, questions, AttendeeFields.ValidityEnd);
        }

        var statesValidity = screening.HasStatuses || table.Columns[AttendeeFields.Quantity] > 0;
        return new(context with { StatesValidity = statesValidity }, names, tickets, questions.Questions);
    }

    /// <summary>Members are often imported before their types are made passes, so a type's name counts too.</summary>
    private static bool ListsPasses(ImportTable table, IEnumerable<IncomingTicket> rows, EntryRules rules) =>
        table.Columns[AttendeeFields.EntriesLeft] > 0
        || rows.Select(row => row.Type)
            .DistinctBy(type => type?.Id, StringComparer.Ordinal)
            .Any(type =>
                type is null ? PassExpiry.HasPasses(rules) : PassExpiry.IsPass(type) || BalanceRules.IsSeasonPass(type)
            );

    private static IEnumerable<string> ListTypeLabels(
        ImportTable table,
        RowScreening screening,
        BarcodeDetector detector
    )
    {
        var barcodeColumn = table.Columns[AttendeeFields.Barcode];
        var typeColumn = table.Columns[AttendeeFields.Type];
        return table
            .Rows.Where(row => typeColumn != barcodeColumn && screening.GetStatus(row) is RowStatus.Valid)
            .Where(row => !detector.ContainsBarcode(row[typeColumn], row[barcodeColumn]))
            .Select(row => row[typeColumn]);
    }
}
