using Actors.Importing;

namespace Actors.Printing;

/// <summary>Finds stored members by one of their two numbers, in any spelling that a spreadsheet gives it.</summary>
internal sealed class MemberNumbers
{
    private readonly Func<PrintOwner, string?> _getNumber;
    private readonly ILookup<string?, PrintOwner> _byNumber;

    /// <summary>The stored numbers such as 204511.0, with which no member can sign in, by their digits.</summary>
    private readonly ILookup<string?, string> _formatted;

    public MemberNumbers(IReadOnlyList<PrintOwner> members, Func<PrintOwner, string?> getNumber)
    {
        _getNumber = getNumber;
        All = members.Select(getNumber).OfType<string>();
        _byNumber = members.ToLookup(old => MemberDirectory.NormalizeNumber(getNumber(old)), StringComparer.Ordinal);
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
        var similar = number is null ? [] : _byNumber[MemberDirectory.NormalizeNumber(number)].ToList();
        return similar.MaxBy(old => (NameKey.AreSame(old.Surname, surname), _getNumber(old) == number));
    }
}
