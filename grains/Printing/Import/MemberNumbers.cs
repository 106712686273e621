using Actors.Importing;

namespace Actors.Printing;

/// <summary>Finds stored members by one of their two numbers, in any spelling that a spreadsheet gives it.</summary>
internal sealed class MemberNumbers
{
    private readonly Func<PrintOwner, string?> _getNumber;

    /// <summary>The first member with each normalised number.</summary>
    private readonly Dictionary<string, PrintOwner> _byNumber = new(StringComparer.Ordinal);

    /// <summary>The further members with such a number, which are rare.</summary>
    private readonly ILookup<string, PrintOwner> _twins;

    /// <summary>The stored numbers such as 204511.0, with which no member can sign in, by their digits.</summary>
    private readonly ILookup<string?, string> _formatted;

    public MemberNumbers(IReadOnlyList<PrintOwner> members, Func<PrintOwner, string?> getNumber)
    {
        _getNumber = getNumber;
        All = members.Select(getNumber).OfType<string>();
        var twins = new List<(string Key, PrintOwner Member)>();
        foreach (var member in members)
        {
            if (MemberDirectory.NormalizeNumber(getNumber(member)) is { } key && !_byNumber.TryAdd(key, member))
            {
                twins.Add((key, member));
            }
        }

        _twins = twins.ToLookup(twin => twin.Key, twin => twin.Member, StringComparer.Ordinal);
        _formatted = FormattedNumbers
            .FindFormatted(All)
            .ToLookup(pair => MemberDirectory.NormalizeNumber(pair.Key), pair => pair.Value, StringComparer.Ordinal);
    }

    public IEnumerable<string> All { get; }

    public PrintOwner? Find(string? number, string surname) =>
        Match(number, surname) ?? Match(_formatted[MemberDirectory.NormalizeNumber(number)].FirstOrDefault(), surname);

    /// <summary>Returns the stored spelling of a number, unless that has a format, which the import removes.</summary>
    public string? Respell(string? number, string surname) =>
        Match(number, surname) is { } member ? _getNumber(member) : number;

    /// <summary>Treats 7 as 007. If print-api's route stored both, the surname decides, then the spelling.</summary>
    private PrintOwner? Match(string? number, string surname)
    {
        if (MemberDirectory.NormalizeNumber(number) is not { } key || !_byNumber.TryGetValue(key, out var first))
        {
            return null;
        }

        return _twins.Contains(key)
            ? _twins[key]
                .Prepend(first)
                .MaxBy(old => (NameKey.AreSame(old.Surname, surname), _getNumber(old) == number))
            : first;
    }
}
