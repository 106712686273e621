using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Recognises the rows of the campaign's own attendance export by their UUIDs.</summary>
internal sealed class ExportedTickets
{
    private readonly int _column;
    private readonly Dictionary<Guid, CertificateInfo> _tickets;
    private readonly EntryRules _rules;

    public ExportedTickets(ImportTable table, IReadOnlyList<CertificateInfo> known, EntryRules rules)
    {
        _rules = rules;
        _column = table.Headers.IndexOf("uuid", startIndex: 0, StringComparer.Ordinal) + 1;
        _tickets = _column == 0 ? [] : known.Where(ticket => !ticket.Deleted).ToDictionary(ticket => ticket.Id);
    }

    public CertificateInfo? Find(SheetRow row) =>
        Guid.TryParse(row[_column], out var id) ? _tickets.GetValueOrDefault(id) : null;

    /// <summary>Returns whether a row's last day is as the export wrote it, and so says nothing new.</summary>
    /// <remarks>That day can come from the ticket's type, and only a pass has one.</remarks>
    public bool RepeatsEnd(ImportTable table, SheetRow row)
    {
        var column = table.Columns[AttendeeFields.ValidityEnd];
        if (column == 0 || Find(row) is not { } ticket)
        {
            return false;
        }

        var shown = FindLastDay(ticket);
        if (row[column].Length == 0)
        {
            return shown is null || ticket.Revoked;
        }

        // A kept column can have the header of a last day.
        var date = table.ReadDate(row, AttendeeFields.ValidityEnd, WrittenDates.EndOfCentury);
        return (shown is not null && date.Day == shown && date.Time.Length == 0)
            || row[column] == ticket.Metadata.GetField(AttendeeFields.GetMetadataKey(table, column));
    }

    private DateOnly? FindLastDay(CertificateInfo ticket) =>
        _rules.FindType(ticket.Type) is { } type
        && PassExpiry.IsPass(type)
        && PassExpiry.FindEnd(type, ticket.ValidityEnd) is { } end
            ? PassPeriods.GetLastDay(end, _rules)
            : null;
}
