using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Turns a row with a quantity into that many tickets of one booking.</summary>
internal sealed class QuantityColumn(ImportTable table, CertificateSecret secret)
{
    private const int MaxPerRow = 1_000;
    private const int MaxPerFile = 100_000;
    private const string One = "one";
    private const string AsStated = "quantity";

    private static readonly ImportProblem s_invalid = new(
        "quantity_invalid",
        Translatable("The number of tickets must be a whole number from 0 to {max}.", MaxPerRow)
    );

    private static readonly ImportProblem s_ignored = new(
        "quantity_ignored",
        Translatable("This row has its own barcode or ticket number, so it gets one ticket despite its quantity.")
    );

    private readonly int _column = table.Columns[AttendeeFields.Quantity];

    /// <summary>Returns the highest number of tickets that a file can stand for.</summary>
    public static int EstimateTickets(ImportTable file) =>
        Math.Min(
            MaxPerFile,
            file.Rows.Sum(row =>
                Math.Max(1, ImportTable.ReadCount(file.GetCell(row, AttendeeFields.Quantity), MaxPerRow) ?? 1)
            )
        );

    /// <summary>Returns the rows, each followed by its copies.</summary>
    /// <exception cref="ProblemException">The quantities add up to too many tickets.</exception>
    public List<PersonRow> Expand(List<PersonRow> rows, QuestionList questions)
    {
        var readable = rows.FindAll(row => _column > 0 && row is { TakesPart: true, Result.Problem: null });
        var groups = readable.FindAll(row => Read(row) != 1);
        if (groups.Count == 0)
        {
            return rows;
        }

        // Some shops repeat the quantity of an order, or of one of its products, on the row of each ticket.
        var repeating = FindRepeating(readable, row => row.Type?.Id)
            .Concat(FindRepeating(readable, _ => null))
            .ToList();
        foreach (var row in groups.Where(row => row.HasUniqueKey).Except(repeating.SelectMany(order => order)))
        {
            row.Result = row.Result.WarnIfProblem(row.IsValidInShop ? s_ignored : null);
        }

        groups.RemoveAll(row => row.HasUniqueKey);
        if (groups.Count == 0 || Ask(questions, groups.Count, Suggest(groups, repeating)) != AsStated)
        {
            return rows;
        }

        SetQuantities(readable.FindAll(row => !row.HasUniqueKey));
        if (rows.Sum(row => row.Quantity ?? 1) > MaxPerFile)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("The quantities add up to more than {max} tickets. Split the file.", MaxPerFile)
            );
        }

        return [.. rows.SelectMany(row => row.ListTickets())];
    }

    /// <summary>Returns a cancelled row for each ticket that a higher quantity created earlier.</summary>
    /// <param name="rows">All rows of the file, after matching.</param>
    public List<PersonRow> CancelSpares(List<PersonRow> rows, IReadOnlyList<Holder> known, ImportBaselines baselines)
    {
        if (_column == 0 || known.Count == 0)
        {
            return [];
        }

        var matched = rows.Select(row => row.CertificateId).ToHashSet();
        var imported = known.ToLookup(ticket => baselines.FindIdentity(ticket.Id) ?? "", StringComparer.Ordinal);
        return
        [
            .. rows.Where(row => !row.HasUniqueKey)
                .GroupBy(row => row.IdentityWithoutNumber, StringComparer.Ordinal)
                .Where(same => same.All(row => row.Quantity is 0 || row.CertificateId != Guid.Empty))
                .SelectMany(same => FindSpares(same.Key, [.. same])),
        ];

        IEnumerable<PersonRow> FindSpares(string identity, List<PersonRow> same)
        {
            var earlier = Enumerable
                .Range(0, MaxPerFile)
                .Select(occurrence => imported[baselines.HashIdentity(PersonRow.AddOccurrence(identity, occurrence))])
                .TakeWhile((tickets, occurrence) => occurrence <= same.Count || tickets.Any())
                .SelectMany((tickets, occurrence) => tickets.Select(ticket => (Ticket: ticket, occurrence)))
                .Where(pair => pair.Ticket is { Revoked: false, Erased: false } && !matched.Contains(pair.Ticket.Id));
            var sources = same.DistinctBy(row => row.Type?.Id, StringComparer.Ordinal).ToList();
            foreach (var (ticket, occurrence) in earlier)
            {
                // The file says nothing about a type that it does not list.
                if (sources.Find(row => row.Type is null || row.Type.Id == ticket.Type) is { } source)
                {
                    yield return source.CancelSpare(ticket, occurrence);
                }
            }
        }
    }

    private static string GetOrder(PersonRow row) =>
        row switch
        {
            { Booking: { } booking } => $"{booking.Id}",
            { Key.Email: not "" } => row.Key.Email,
            _ => row.Key.Name,
        };

    /// <summary>One buyer's "2 adults" and "2 children" look like two tickets that repeat their total.</summary>
    private static bool MayBeProducts(PersonRow[] order) =>
        Array.TrueForAll(order, row => row.Key.Name == order[0].Key.Name)
        && order.DistinctBy(row => row.Type?.Id, StringComparer.Ordinal).Count() == order.Length;

    private int? Read(PersonRow row) =>
        row.Result.Source[_column] is { Length: > 0 } cell ? ImportTable.ReadCount(cell, MaxPerRow) : 1;

    /// <summary>Returns the parts of orders that have as many rows as each of these rows states.</summary>
    private IEnumerable<PersonRow[]> FindRepeating(List<PersonRow> rows, Func<PersonRow, string?> getPart) =>
        rows.GroupBy(row => (GetOrder(row), getPart(row)))
            .Select(part => part.ToArray())
            .Where(part => part.Length > 1 && Array.TrueForAll(part, row => Read(row) == part.Length));

    /// <summary>Returns null if the file has evidence for both readings, or for neither.</summary>
    private string? Suggest(List<PersonRow> groups, List<PersonRow[]> repeating)
    {
        var hasRowPerTicket = !repeating.TrueForAll(MayBeProducts);
        var hasRowPerGroup = groups
            .Except(repeating.SelectMany(order => order))
            .Any(row => Read(row) is not null && (row.IsValidInShop || !hasRowPerTicket));
        return (hasRowPerTicket, hasRowPerGroup) switch
        {
            (true, false) => One,
            (false, true) => AsStated,
            _ => null,
        };
    }

    private string? Ask(QuestionList questions, int count, string? suggestion)
    {
        var header = table.Headers[_column - 1];
        var question = new ImportQuestion(
            $"group-{_column}",
            Translatable("Column {letter}, “{name}”", ImportTable.GetColumnName(_column), header),
            Translatable("“{name}” is not always 1. How many tickets does a row get?", header),
            count,
            [
                new ImportChoice(AsStated, Translatable("As many as this column says")),
                new ImportChoice(One, Translatable("Each row gets a ticket")),
            ]
        );
        return questions.Ask(question with { Column = _column, Suggestion = suggestion });
    }

    private void SetQuantities(List<PersonRow> rows)
    {
        var buyers = rows.Where(row => Read(row) > 1).Select(row => row.Key).ToHashSet();
        foreach (var row in rows)
        {
            var result = row.Result;
            row.Quantity = Read(row);
            row.Result = row.Quantity switch
            {
                null => result.RejectIfProblem(s_invalid),
                0 => result with { Outcome = ImportOutcome.Cancelled },
                1 => result,
                _ => result with { Details = ImportRow.JoinDetails($"× {row.Quantity}", result.Details) },
            };
            if (buyers.Contains(row.Key))
            {
                row.Booking ??= BookingRules.Create(secret, "", ColumnText.Truncate(row.Owner.Name), row.Owner.Email);
            }
        }
    }
}
