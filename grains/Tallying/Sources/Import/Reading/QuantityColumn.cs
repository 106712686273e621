using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Turns a row with a quantity into that many tickets of one booking.</summary>
public sealed class QuantityColumn(ImportTable table, CertificateSecret secret)
{
    public const int MaxPerFile = 100_000;

    private const int MaxPerRow = 1_000;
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
                Math.Max(1, FormattedNumbers.ReadCount(file.GetCell(row, AttendeeFields.Quantity), MaxPerRow) ?? 1)
            )
        );

    /// <summary>Returns the rows, each followed by its copies.</summary>
    /// <exception cref="TooManyTicketsException">The quantities add up to too many tickets.</exception>
    internal List<IncomingTicket> Expand(List<IncomingTicket> rows, QuestionList questions)
    {
        var readable = rows.FindAll(row => _column > 0 && IsReadable(row));
        var groups = readable.FindAll(row => Read(row) != 1);
        if (groups.Count == 0)
        {
            return rows;
        }

        // Some shops repeat the quantity of an order, or of one of its products, on the row of each ticket.
        var repeating = FindRepeating(readable, row => row.Type?.Id)
            .Concat(FindRepeating(readable, _ => null))
            .ToList();
        var ignoredLines = Except(groups, repeating)
            .Where(row => row.HasUniqueKey && row.IsValid)
            .Select(row => row.Line)
            .ToHashSet();
        rows = rows.ConvertAll(row =>
            ignoredLines.Contains(row.Line) ? row with { Result = row.Result.WarnIfProblem(s_ignored) } : row
        );

        groups.RemoveAll(row => row.HasUniqueKey);
        if (groups.Count == 0 || Ask(questions, groups.Count, Suggest(groups, repeating)) != AsStated)
        {
            return rows;
        }

        var buyers = groups.Where(row => Read(row) > 1).Select(row => row.Key).ToHashSet();
        rows = rows.ConvertAll(row => TakesQuantity(row) ? WithQuantity(row, buyers.Contains(row.Key)) : row);
        if (rows.Sum(row => row.Quantity ?? 1) > MaxPerFile)
        {
            throw new TooManyTicketsException();
        }

        return [.. rows.SelectMany(row => Enumerable.Repeat(row, Math.Max(1, row.Quantity ?? 1)))];
    }

    private static string GetOrder(IncomingTicket row) =>
        row switch
        {
            { Booking: { } booking } => $"{booking.Id}",
            { Key.Email: not "" } => row.Key.Email,
            _ => row.Key.Name,
        };

    /// <summary>One buyer's "2 adults" and "2 children" look like two tickets that repeat their total.</summary>
    private static bool MayBeProducts(IncomingTicket[] order) =>
        Array.TrueForAll(order, row => row.Key.Name == order[0].Key.Name)
        && order.DistinctBy(row => row.Type?.Id, StringComparer.Ordinal).Count() == order.Length;

    private int? Read(IncomingTicket row) =>
        table.GetCell(row.Result.Source, AttendeeFields.Quantity) is [_, ..] cell
            ? FormattedNumbers.ReadCount(cell, MaxPerRow)
            : 1;

    /// <summary>Returns the parts of orders that have as many rows as each of these rows states.</summary>
    private IEnumerable<IncomingTicket[]> FindRepeating(
        List<IncomingTicket> rows,
        Func<IncomingTicket, string?> getPart
    ) =>
        rows.GroupBy(row => (GetOrder(row), row.SessionId, getPart(row)))
            .Select(part => part.ToArray())
            .Where(part => part.Length > 1 && Array.TrueForAll(part, row => Read(row) == part.Length));

    /// <summary>Returns null if the file has evidence for both readings, or for neither.</summary>
    private string? Suggest(List<IncomingTicket> groups, List<IncomingTicket[]> repeating)
    {
        var hasRowPerTicket = !repeating.TrueForAll(MayBeProducts);
        var hasRowPerGroup = Except(groups, repeating)
            .Any(row => Read(row) is not null && (row.IsValid || !hasRowPerTicket));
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

    private static bool IsReadable(IncomingTicket row) => row is { TakesPart: true, Result.Problem: null };

    private static bool TakesQuantity(IncomingTicket row) => IsReadable(row) && !row.HasUniqueKey;

    private static IEnumerable<IncomingTicket> Except(List<IncomingTicket> rows, List<IncomingTicket[]> orders) =>
        rows.ExceptBy(orders.SelectMany(order => order, (_, row) => row.Line), row => row.Line);

    /// <param name="isBuyer">Whether the person has a row with several tickets, which then form a booking.</param>
    private IncomingTicket WithQuantity(IncomingTicket row, bool isBuyer)
    {
        var quantity = Read(row);
        var result = quantity switch
        {
            null => row.Result.RejectIfProblem(s_invalid),
            0 => row.Result with { Outcome = ImportOutcome.Cancelled },
            1 => row.Result,
            _ => row.Result with { Details = ImportRow.JoinDetails($"× {quantity}", row.Result.Details) },
        };
        var booking =
            isBuyer && row.Booking is null
                ? BookingRules.Create(secret, "", ColumnText.Truncate(row.Name.Full), row.OwnEmail)
                : row.Booking;
        return row with { Quantity = quantity, Result = result, Booking = booking };
    }
}
