using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Reads a column of names that are written "Surname, Given name".</summary>
internal sealed class InvertedNames
{
    private const string SurnameFirst = "surnameFirst";
    private const string AsWritten = "asWritten";

    /// <summary>What follows a comma without being a given name.</summary>
    private static readonly string[] s_suffixes =
        "JR SR II III IV PHD MD MBA ESQ DR PROF INC LTD LLC PLC GMBH AG SA SAS SARL BV".Split(' ');

    private readonly Dictionary<string, PersonName> _names = new(StringComparer.Ordinal);

    /// <summary>Decides for the column as a whole, and lets the user decide otherwise.</summary>
    /// <param name="column">The only column with names, or 0 if there is none.</param>
    public InvertedNames(ImportTable table, int column, QuestionList questions, EventTickets known)
    {
        var cells = table.Rows.Select(row => row[column]).Where(cell => cell.Length > 0).ToList();
        foreach (var cell in cells)
        {
            if (Parse(cell) is { } name)
            {
                _names[cell] = name;
            }
        }

        if (_names.Count == 0)
        {
            return;
        }

        // Attendees are recognised by name, so reading a list differently from last time would duplicate them.
        known.Lookups?.Names.UnionWith(
            _names.Keys.Concat(_names.Values.Select(name => name.Full)).Select(NameKey.From)
        );
        var knownKeys = known
            .Tickets.Select(ticket => NameKey.From(ticket.NameOrEmpty))
            .ToHashSet(StringComparer.Ordinal);
        var knownAsWritten = _names.Keys.Where(cell => knownKeys.Contains(NameKey.From(cell))).ToList();
        var knownInvertedCount = _names.Values.Count(name => knownKeys.Contains(NameKey.From(name.Full)));
        var count = cells.Count(_names.ContainsKey);
        var isInverted =
            knownInvertedCount == knownAsWritten.Count
                ? count * 2 >= cells.Count && !IsOwnExport(table) && !BeginsWithGivenName(table.Headers[column - 1])
                : knownInvertedCount > knownAsWritten.Count;
        knownAsWritten.ForEach(cell => _names.Remove(cell));
        if (_names.Count > 0 && questions.Ask(CreateQuestion(count, isInverted)) != SurnameFirst)
        {
            _names.Clear();
        }
    }

    /// <summary>Returns the name in a cell, or null if it is to be kept as it is written.</summary>
    public PersonName? Find(string cell) => _names.GetValueOrDefault(cell);

    private static PersonName? Parse(string cell) =>
        cell.Split([',', ';', '，', '،'], StringSplitOptions.TrimEntries) is [[_, ..] surname, [_, ..] given]
        && !s_suffixes.Contains(NameKey.From(given))
            ? new PersonName(given, surname, PersonName.Join(given, surname))
            : null;

    /// <summary>An attendance export has the names as they are on the tickets.</summary>
    private static bool IsOwnExport(ImportTable table) =>
        table.Headers.Contains("uuid") && table.Columns[AttendeeFields.Status] > 0;

    private static bool BeginsWithGivenName(string header) =>
        Array.Exists(AttendeeFields.GivenName.Headers.Split(','), known =>
            NameKey.AreSame(known, header.Split(',')[0])
        );

    private static ImportQuestion CreateQuestion(int count, bool isInverted) =>
        new(
            "name-order",
            Translatable("Layout of the file"),
            Translatable("How should names with a comma be read?"),
            count,
            [
                new ImportChoice(SurnameFirst, Translatable("Last name, then first name")),
                new ImportChoice(AsWritten, Translatable("Keep them as written")),
            ]
        )
        {
            Answer = isInverted ? SurnameFirst : AsWritten,
        };
}
