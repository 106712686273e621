using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Recognises the rows of the campaign's own attendance export by their UUIDs.</summary>
internal sealed class ExportedTickets
{
    private readonly int _column;
    private readonly Dictionary<Guid, CertificateInfo> _tickets;

    public ExportedTickets(ImportTable table, IReadOnlyList<CertificateInfo> known)
    {
        _column = table.Headers.IndexOf("uuid", startIndex: 0, StringComparer.Ordinal) + 1;
        _tickets = _column == 0 ? [] : known.Where(ticket => !ticket.Deleted).ToDictionary(ticket => ticket.Id);
    }

    public CertificateInfo? Find(SheetRow row) =>
        Guid.TryParse(row[_column], out var id) ? _tickets.GetValueOrDefault(id) : null;
}
