using System.Text.RegularExpressions;
using static Actors.Importing.CellKinds;

namespace Actors.Importing;

/// <summary>Decides what kind of values a column has, for every importer.</summary>
internal sealed partial class ValueKinds
{
    /// <summary>The number of different values that are examined, most frequent first.</summary>
    private const int SampleValues = 200;
    private const int MinVariedValues = 3;
    private const int MinIdentifierLength = 4;

    /// <summary>Smaller whole numbers under "Paid" are more likely codes than prices.</summary>
    private const int MinWholeAmount = 5;

    private static readonly string[] s_moneyStems = StatusWords.ToKeys(
        "amount, total, price, cost, fee, fees, tax, vat, discount, donation, montant, prix, frais, tva, remise, "
            + "betrag, summe, preis, gebühr, mwst, rabatt, spende"
    );

    private static readonly string[] s_nameStems = StatusWords.ToKeys(
        "name, surname, firstname, lastname, nom, prénom, vorname, nachname"
    );

    private static readonly string[] s_addressStems = StatusWords.ToKeys(
        "address, street, city, town, zip, postcode, postal, adresse, rue, ville, anschrift, straße, stadt, ort, plz"
    );

    private readonly HeaderWords _header;
    private readonly bool _announcesStatus;
    private readonly List<(string Text, int Count)> _sample;
    private readonly int _cellCount;

    private ValueKinds(string header, IEnumerable<(string Text, int Count)> values)
    {
        _header = new HeaderWords(header);
        _announcesStatus = StatusWords.MentionsStatus(header);
        _sample =
        [
            .. values.Take(SampleValues).Where(value => !IsBlank(value.Text) && !StatusWords.IsFree(value.Text)),
        ];
        _cellCount = _sample.Sum(value => value.Count);
    }

    /// <summary>Whether values seldom repeat, or are too many for a status.</summary>
    private bool IsVaried =>
        _sample.Count > ColumnValues.MaxFewValues
        || (_sample.Count >= MinVariedValues && _sample.Count * 5 >= _cellCount * 4);

    /// <param name="values">The different values, most frequent first.</param>
    public static ValueKind Decide(string header, IEnumerable<(string Text, int Count)> values)
    {
        var column = new ValueKinds(header, values);
        return column.FindByForm() ?? column.FindAmongTexts();
    }

    /// <summary>Decides for cells whose header is not known yet.</summary>
    public static ValueKind Decide(IEnumerable<string> cells) =>
        Decide(header: "", cells.CountBy(cell => cell, StringComparer.Ordinal).Select(same => (same.Key, same.Value)));

    /// <summary>Returns a kind that the values show whatever their header says.</summary>
    private ValueKind? FindByForm() =>
        _sample switch
        {
            [] => ValueKind.Text,
            _ when Mostly(IsDate) => ValueKind.Date,
            _ when Mostly(IsAmount) && AreAmounts() => ValueKind.Amount,
            _ when Mostly(IsLink) => ValueKind.Link,
            _ when Mostly(IsEmail) => ValueKind.Address,
            _ => null,
        };

    /// <summary>"Payment Received" looks like a name, so any sign of a status keeps a column a text.</summary>
    private ValueKind FindAmongTexts()
    {
        if (Mostly(cell => StatusWords.IsYesOrNo(cell) || StatusWords.IsEvidence(cell)))
        {
            return ValueKind.Text;
        }

        if (_header.NamesAgent && Mostly(IsName))
        {
            return ValueKind.Name;
        }

        if (_announcesStatus)
        {
            return ValueKind.Text;
        }

        if (_header.Mentions(s_addressStems) || (IsVaried && Mostly(IsStreetAddress)))
        {
            return ValueKind.Address;
        }

        if (_header.Mentions(s_nameStems) || (IsVaried && Mostly(IsName)))
        {
            return ValueKind.Name;
        }

        return IsVaried && Mostly(IsIdentifier) ? ValueKind.Identifier : ValueKind.Text;
    }

    /// <summary>A workbook stores 0.00 as 0, so only the header tells whole amounts from flags and codes.</summary>
    private bool AreAmounts()
    {
        var numbers = _sample.Select(value => value.Text).Where(IsAmount).ToList();
        if (!numbers.TrueForAll(number => WholeNumberRegex().IsMatch(number)))
        {
            return true;
        }

        var largest = numbers.Max(number => Math.Abs(decimal.Parse(number, CultureInfo.InvariantCulture)));
        var mayBeStatus = _header.MentionsPaid || _header.Meaning > RowStatus.Valid;
        if (_header.Mentions(s_moneyStems))
        {
            // "Fee paid" can hold flags.
            return !_announcesStatus && !(mayBeStatus && largest == 1);
        }

        return !_announcesStatus && mayBeStatus && largest >= MinWholeAmount;
    }

    private static bool IsName(string cell) => IsFullName(cell) && StatusWords.ReadHeader(cell) is null;

    private static bool IsIdentifier(string cell) =>
        cell.Length >= MinIdentifierLength
        && cell.Count(char.IsDigit) > 1
        && !cell.Contains(' ', StringComparison.Ordinal)
        && cell.Count(char.IsLetter) <= cell.Count(char.IsDigit) * 2;

    private bool Mostly(Func<string, bool> test) =>
        _sample.Where(value => test(value.Text)).Sum(value => value.Count) * 2 > _cellCount;

    /// <summary>Data tools export the flag 1 as 1.0.</summary>
    [GeneratedRegex(@"^-?[0-9]+(\.0)?$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex WholeNumberRegex();
}
