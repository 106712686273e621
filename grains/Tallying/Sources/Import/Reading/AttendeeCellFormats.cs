using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Resolves the formats of a file's cells against the numbers that the campaign's tickets have.</summary>
internal static class AttendeeCellFormats
{
    public static ImportContext Resolve(ImportContext context, EventTickets known, QuestionList questions)
    {
        var formats = new CellFormats(context.Table, questions, ListStored) { Show = context.ShowCell };
        return context with { Table = formats.Resolve() };

        IEnumerable<string> ListStored(ImportField field) =>
            field == AttendeeFields.TicketNumber
                ? known.Tickets.Select(ticket => ticket.Reference).Concat(ListErasedNumbers(context.Table, known))
                : known.Tickets.Select(ticket => ticket.Booking?.Reference ?? "");
    }

    /// <summary>An erased ticket has lost its number, but its UUID shows how that was spelled.</summary>
    private static IEnumerable<string> ListErasedNumbers(ImportTable table, EventTickets known)
    {
        var erased = known.Tickets.Where(ticket => ticket.Erased).Select(ticket => ticket.Id).ToHashSet();
        return table
            .Rows.Select(row => table.GetCell(row, AttendeeFields.TicketNumber))
            .Where(number => (erased.Count > 0 || known.Lookups is not null) && FormattedNumbers.IsFormatted(number))
            .Where(IsErased);

        bool IsErased(string number)
        {
            var id = DerivedIds.Derive(known.Secret, number, attempt: 0);
            known.Lookups?.Certificates.Add(id);
            return erased.Contains(id);
        }
    }
}
