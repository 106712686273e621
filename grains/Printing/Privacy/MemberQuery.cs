using Actors.Privacy;

namespace Actors.Printing;

/// <summary>Decides which members match a search for a person.</summary>
/// <remarks>Members have no first names, so a surname also matches if it is part of a full name.</remarks>
internal sealed class MemberQuery
{
    private const int MaxWords = 8;

    private readonly PersonMatch _match;

    public MemberQuery(PersonQuery query)
    {
        var words = query.Text.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
        string[] keys = [.. words.Take(MaxWords).Select(NameKey.From)];
        _match = new PersonMatch(query.Text);
        Number = query.Text.ToUpperInvariant();
        for (var first = 0; first < keys.Length; first++)
        {
            for (var end = first + 1; end <= keys.Length; end++)
            {
                SurnameKeys.Add(string.Concat(keys[first..end]));
            }
        }
    }

    public string Number { get; }

    /// <summary>The comparison keys of every run of consecutive words.</summary>
    public HashSet<string> SurnameKeys { get; } = [];

    public bool Matches(PrintOwner member) =>
        _match.IsMatch([member.Surname])
        || SurnameKeys.Contains(NameKey.From(member.Surname))
        || IsNumber(member.UnionNumber)
        || IsNumber(member.StudentNumber);

    private bool IsNumber(string? number) =>
        MemberDirectory.NormalizeNumber(number) == MemberDirectory.NormalizeNumber(Number);
}
