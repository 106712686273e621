using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>A column that an earlier import kept and that tells attendees apart, such as a staff number.</summary>
/// <remarks>A seat looks the same but can change hands, so a number only confirms a name or an address.</remarks>
internal sealed class PersonalNumbers(int column, string key)
{
    private static readonly PersonalNumbers s_none = new(column: 0, key: "");

    public string Header => key;

    /// <summary>Returns the column that confirms the most names. If there is none, all numbers are empty.</summary>
    public static PersonalNumbers Find(ImportTable table, List<PlannedRow> rows, EventTickets known)
    {
        var stored = known
            .Tickets.SelectMany(ticket => ticket.Metadata, (_, entry) => entry.Key)
            .ToHashSet(StringComparer.Ordinal);
        var fields = table.Columns.Where(pair => pair.Key != AttendeeFields.TicketNumber).Select(pair => pair.Value);
        var candidates = Enumerable
            .Range(1, table.Headers.Length)
            .Except(fields)
            .Select(number => new PersonalNumbers(number, AttendeeFields.GetMetadataKey(table, number)))
            .Where(numbers => known.Lookups is not null || stored.Contains(numbers.Header))
            .Where(numbers => numbers.HasShapeOfNumbers(rows))
            .ToList();
        var (best, score) = candidates
            .Where(numbers => stored.Contains(numbers.Header))
            .Select(numbers => (Numbers: numbers, Score: numbers.Score(rows, known.Tickets)))
            .Where(candidate => candidate.Score >= 0)
            .OrderByDescending(candidate => candidate.Score)
            .FirstOrDefault((s_none, 0));
        if (known.Lookups is { } lookups && candidates.Count > 0)
        {
            lookups.Names.UnionWith(rows.Select(row => row.Key.Name));

            var unseen = candidates.Where(numbers => !stored.Contains(numbers.Header)).ToList();
            foreach (var session in rows.Select(row => row.SessionId).Distinct())
            {
                lookups.Searches.UnionWith(
                    unseen.Select(numbers => new TicketSearch(session, TicketSearchKind.MetadataKey, numbers.Header))
                );
            }

            // An earlier column wins a tie if any ticket has it, whatever that ticket's name and session.
            var earlier = candidates.Take(candidates.IndexOf(best));
            lookups.NeedsAllTickets |= score == 0 && known.Sessions.Count > 0 && earlier.Any(unseen.Contains);
        }

        return best;
    }

    public string Read(PlannedRow row) => PersonKey.NormalizeNumber(row.Result.Source[column]);

    public string Read(CertificateInfo ticket) => PersonKey.NormalizeNumber(GetStored(ticket));

    public string Describe(CertificateInfo ticket) =>
        GetStored(ticket) is { Length: > 0 } number ? $"{key} {number}" : "";

    private string GetStored(CertificateInfo ticket) =>
        ticket.Metadata.FirstOrDefault(entry => entry.Key == key)?.Value ?? "";

    /// <summary>A couple can share a number, but a table or a department is shared by more.</summary>
    private bool HasShapeOfNumbers(List<PlannedRow> rows)
    {
        var values = rows.DistinctBy(row => row.Line).Select(Read).Where(text => text.Length > 0).ToList();
        return values.Exists(text => text.Any(char.IsAsciiDigit))
            && values.Distinct(StringComparer.Ordinal).Count() * 2 >= values.Count;
    }

    /// <summary>Counts the numbers that have stayed with their name, less those that have not.</summary>
    private int Score(List<PlannedRow> rows, IReadOnlyList<CertificateInfo> tickets)
    {
        var pairs = tickets
            .Select(ticket => (Name: NameKey.From(ticket.NameOrEmpty), Number: Read(ticket)))
            .Where(pair => pair.Number.Length > 0)
            .ToHashSet();
        var names = pairs.Select(pair => pair.Name).ToHashSet(StringComparer.Ordinal);
        return rows.Select(row => (row.Key.Name, Number: Read(row)))
            .Where(pair => pair.Number.Length > 0 && names.Contains(pair.Name))
            .DistinctBy(pair => pair.Number, StringComparer.Ordinal)
            .Sum(pair => pairs.Contains(pair) ? 1 : -1);
    }
}
