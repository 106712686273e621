using System.Text.RegularExpressions;

namespace Actors.Printing;

/// <summary>A full name as a cell has it.</summary>
/// <param name="Parts">Its words without titles and initials. A particle is one part with the word after it.</param>
internal sealed partial record WrittenName(string Text, IReadOnlyList<string> Parts)
{
    private const RegexOptions Options = RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    private static readonly HashSet<string> s_titles = ToSet(
        "mr mrs ms miss mx dr prof rev sir mme mlle monsieur madame herr frau sra srta dra"
    );

    private static readonly HashSet<string> s_suffixes = ToSet("jr sr ii iii phd esq");

    private static readonly HashSet<string> s_particles = ToSet(
        "van von vom der den de del della di da do dos das du des la le los las ter ten te zu zur 't el al ben bin "
            + "binti ibn abu abd saint sainte st san mac mc بن بنت ابن أبو ابو عبد آل"
    );

    /// <summary>The particles that are given names too.</summary>
    private static readonly HashSet<string> s_givenNames = ToSet("al ben della des di mac");

    /// <summary>The surname, if the cell shows which it is.</summary>
    public string? Surname { get; private init; }

    /// <summary>The order that the cell shows, which the other cells of its column probably share.</summary>
    public NameOrder? Order { get; private init; }

    /// <summary>Whether the cell has more than a surname, or may have.</summary>
    public bool HasSeveralParts => Surname is null || Surname.Length < Text.Length;

    /// <param name="givenName">The row's cell in a column of given names, or an empty string.</param>
    public static WrittenName Parse(string text, string givenName = "")
    {
        var sections = RemarkRegex()
            .Replace(text, " ")
            .Split(',', '،')
            .Select(SplitWords)
            .Where(words => words.Count > 0)
            .ToList();
        if (sections is [var surname, var rest, ..])
        {
            // Dutch lists write "Berg, Jan van der".
            var particles = rest.Skip(rest.FindLastIndex(word => !IsLowerCaseParticle(word)) + 1);
            return new(text, []) { Surname = string.Join(' ', particles.Concat(surname)) };
        }

        var parts = JoinParticles(sections.SelectMany(words => words).Where(word => !IsInitials(word)).ToList());
        var name = new WrittenName(text, parts);
        return parts.Count > 1 ? name.FindSurname(givenName) : name with { Surname = parts.FirstOrDefault(text) };
    }

    /// <summary>Returns the surname, for a column in this order.</summary>
    public string Read(NameOrder order)
    {
        if (order == NameOrder.Whole)
        {
            return Text;
        }

        var count = Math.Min(order.Parts, Parts.Count - 1);
        return Surname ?? string.Join(' ', order.IsSurnameFirst ? Parts.Take(count) : Parts.TakeLast(count));
    }

    private static HashSet<string> ToSet(string words) => new(words.Split(' '), StringComparer.OrdinalIgnoreCase);

    private static List<string> SplitWords(string text)
    {
        var words = text.Split()
            .Where(word => word.Any(char.IsLetterOrDigit) && !s_suffixes.Contains(word.TrimEnd('.')))
            .ToList();

        // A title needs a name after it, because Herr is a surname too.
        return [.. words.SkipWhile((word, index) => index + 1 < words.Count && s_titles.Contains(word.TrimEnd('.')))];
    }

    private static bool IsParticle(string word) => word is "O" || s_particles.Contains(word.TrimEnd('.'));

    private static bool IsLowerCaseParticle(string word) => IsParticle(word) && !char.IsUpper(word[0]);

    private static bool IsInitials(string word) => word != "NG" && !IsParticle(word) && InitialsRegex().IsMatch(word);

    private static List<string> JoinParticles(List<string> words)
    {
        var parts = new List<string>();
        var start = 0;
        foreach (var (index, word) in words.Index())
        {
            var next = words.ElementAtOrDefault(index + 1);
            var isGivenName =
                index == 0
                && s_givenNames.Contains(word)
                && char.IsUpper(word[0])
                && (words.Count == 2 || IsParticle(next ?? ""));

            // "Ortega y Gasset" is one surname.
            var isJoined = word is "y" || next is "y" || (IsParticle(word) && !isGivenName);
            if (next is null || !isJoined)
            {
                parts.Add(string.Join(' ', words[start..(index + 1)]));
                start = index + 1;
            }
        }

        return parts;
    }

    /// <summary>Looks at the end, because "van der BERG" and "McDONALD" begin in lower case.</summary>
    private static bool IsInCapitals(string part) =>
        part is [.., var before, var last] && char.IsUpper(before) && char.IsUpper(last);

    private WrittenName FindSurname(string givenName)
    {
        var givenWords = givenName.Split().Select(NameKey.From).ToList();
        var others = Parts.Where(part => !givenWords.Contains(NameKey.From(part), StringComparer.Ordinal)).ToList();
        if (others.Count > 0 && others.Count < Parts.Count)
        {
            return WithSurname(others);
        }

        var capitals = Parts.Where(IsInCapitals).ToList();
        if (capitals.Count > 0 && capitals.Count < Parts.Count)
        {
            return WithSurname(capitals);
        }

        return Parts switch
        {
            [_, var middle, var last] when PatronymicRegex().IsMatch(middle) => WithSurname([last]),
            [var first, _, var last] when PatronymicRegex().IsMatch(last) => WithSurname([first]),
            _ => this,
        };
    }

    private WrittenName WithSurname(List<string> parts) =>
        this with
        {
            Surname = string.Join(' ', parts),
            Order = parts[0] == Parts[0] ? NameOrder.SurnameFirst : NameOrder.GivenFirst,
        };

    [GeneratedRegex(@"\([^)]*\)", Options)]
    private static partial Regex RemarkRegex();

    /// <summary>Two capitals without a dot need to be consonants, because LI and WU are surnames.</summary>
    [GeneratedRegex(@"^((\p{Lu}\.-?)+\p{Lu}?|\p{Lu}|[B-DF-HJ-NP-TV-XZ]{2})$", Options)]
    private static partial Regex InitialsRegex();

    [GeneratedRegex("([оеі]вич|ьич|[оеії]вна|ична)$", Options | RegexOptions.IgnoreCase)]
    private static partial Regex PatronymicRegex();
}
