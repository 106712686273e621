using System.Diagnostics.CodeAnalysis;

namespace Actors.Tallying.Tests.Rules;

/// <summary>A clerk's list of families who share addresses, and the corrections that she makes to it.</summary>
[SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
internal sealed class CorrectedList
{
    public const string Number = "Ticket number";
    public const string Quantity = "Quantity";
    public const string Name = "Name";
    public const string Email = "Email";
    public const string Company = "Company";
    public const string Type = "Ticket type";
    public const string Diet = "Dietary needs";
    public const string End = "Valid until";
    public const string Status = "Status";

    /// <summary>The position of <see cref="Diet"/>, which an import keeps only on request.</summary>
    public const int KeptColumn = 1;

    private const int QuantityColumn = 8;
    private const int CorrectionsPerVersion = 6;

    private static readonly string[] s_givenNames = ["Adele", "Bruno", "Chiara"];
    private static readonly string[] s_surnames = ["Veldman", "Kernig", "Marshall", "Quillet", "Falkner"];

    private static readonly Dictionary<string, string[]> s_choices = new(StringComparer.Ordinal)
    {
        [Diet] = ["", "vegan", "halal"],
        [Company] = ["", "ACME", "Globex"],
        [Type] = ["", "Adult", "Child"],
        [End] = ["", "2090-06-01", "2090-07-01"],
        [Status] = ["paid", "paid", "paid", "cancelled"],
        [Quantity] = ["1", "2", "3"],
    };

    private readonly Random _random;
    private readonly string[] _headers;
    private readonly Dictionary<string, string>[] _rows;
    private int _addressCount;

    /// <param name="lastColumn"><see cref="Number"/>, <see cref="Quantity"/> or null.</param>
    public CorrectedList(int seed, string? lastColumn)
    {
        _random = new(seed);
        string?[] headers = [Diet, Name, Email, Company, Type, End, Status, lastColumn];
        _headers = [.. headers.OfType<string>()];
        _rows = [.. s_surnames.SelectMany(CreateFamily)];
    }

    /// <summary>What the clerk knows: a quantity counts tickets, and no attendee has been replaced by another.</summary>
    public static ImmutableDictionary<string, string> Answers { get; } =
        ImmutableDictionary<string, string>
            .Empty.Add($"group-{QuantityColumn}", "quantity")
            .Add("other-list", "same")
            .Add("possible-corrections", "same");

    private bool HasQuantities => _headers[^1] == Quantity;

    public IEnumerable<string[]> ListLines() =>
        _rows.Select(row => Array.ConvertAll(_headers, header => row[header])).Prepend(_headers);

    /// <summary>Describes each ticket that the list makes valid, in a fixed order.</summary>
    public List<string> ListTickets(string[] columns) =>
        [
            .. _rows
                .Where(row => row[Status] == "paid")
                .SelectMany(row =>
                    Enumerable.Repeat(
                        string.Join('|', columns.Select(column => _headers.Contains(column) ? row[column] : "")),
                        HasQuantities ? int.Parse(row[Quantity], CultureInfo.InvariantCulture) : 1
                    )
                )
                .Order(StringComparer.Ordinal),
        ];

    public void Correct()
    {
        for (var count = 0; count < CorrectionsPerVersion; count++)
        {
            Correct(Pick(_rows));
        }

        _random.Shuffle(_rows);
    }

    public override string ToString() => string.Join('\n', ListLines().Select(cells => string.Join(';', cells)));

    private void Correct(Dictionary<string, string> row)
    {
        switch (_random.Next(8))
        {
            case 0:
                var address = CreateAddress();
                var sharing = Array.FindAll(_rows, other => other[Email] == row[Email]);
                Array.ForEach(sharing, other => other[Email] = address);
                break;
            case 1:
                row[Email] = CreateAddress();
                break;
            case 2:
                // Spare tickets keep their former addresses, so a row without one could mean several attendees.
                row[Email] = HasQuantities ? CreateAddress() : "";
                break;
            case 3:
                row[Name] = row[Name].Replace("x", "", StringComparison.Ordinal);
                break;
            case 4:
                row[Status] = row[Status] == "paid" ? "cancelled" : "paid";
                break;
            case 5:
                row[Quantity] = Pick(s_choices[Quantity]);
                break;
            default:
                var column = Pick([Diet, Company, Type, End]);
                row[column] = Pick(s_choices[column]);
                break;
        }
    }

    /// <remarks>Every name begins with a typo.</remarks>
    private IEnumerable<Dictionary<string, string>> CreateFamily(string surname, int family)
    {
        var address = CreateAddress();
        foreach (var (index, given) in s_givenNames.Take(1 + _random.Next(s_givenNames.Length)).Index())
        {
            var row = s_choices.ToDictionary(pair => pair.Key, pair => Pick(pair.Value), StringComparer.Ordinal);
            row[Name] = $"{given} {surname.Insert(2, "x")}";
            row[Email] = address;
            row[Number] = $"T-{family}{index}";
            yield return row;
        }
    }

    private string CreateAddress()
    {
        _addressCount++;
        return $"home{_addressCount}@example.org";
    }

    private T Pick<T>(T[] choices) => choices[_random.Next(choices.Length)];
}
