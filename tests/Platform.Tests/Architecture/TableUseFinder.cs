using System.Text.RegularExpressions;

namespace Actors.Platform.Tests.Architecture;

/// <summary>Finds the tables that the SQL in C# source files reads and writes.</summary>
/// <remarks>
/// <para>
/// A name with an underscore counts wherever it occurs. If it is a whole literal, it counts as a write, because shared
/// code can do anything with it. A name such as <c>mail</c> is also a word, so it counts only after a keyword.
/// </para>
/// <para>
/// A file that uses another class's SQL text makes the writes in that text. Reads need no such rule, because the tests
/// of the layers and the areas already keep a file from using text that is declared above it.
/// </para>
/// </remarks>
internal sealed partial class TableUseFinder
{
    private const int Timeout = 10_000;
    private const string WriteKeywords = @"DELETE\s+FROM|DELETE|INTO|UPDATE|TRUNCATE|TABLE";
    private const string Keyword = $@"\b(?:(?<write>{WriteKeywords})|(?<read>FROM|JOIN))\s+";

    /// <summary>The start of a one-word literal, unless it is an alias that SQL passes to a fragment.</summary>
    private const string LiteralStart = """(?<!\{[\w.]+\()(?<write>")(?=\w+")""";

    private readonly HashSet<string> _tables;
    private readonly Dictionary<string, string> _sources;
    private readonly ILookup<string, string> _filesByType;

    private TableUseFinder(IEnumerable<string> tables, Dictionary<string, string> sources)
    {
        _tables = new(tables, StringComparer.Ordinal);
        _sources = sources.ToDictionary(
            source => source.Key,
            source => NoisePattern.Replace(source.Value, ""),
            StringComparer.Ordinal
        );
        _filesByType = sources.Keys.ToLookup(GetTypeName, StringComparer.Ordinal);
    }

    /// <summary>Matches comments, the joints of concatenated literals, and the keys of JSON properties.</summary>
    [GeneratedRegex("""^\s*//.*|"\s*\+\s*\$?"|(?<=\w)\["\w+"\]""", RegexOptions.Multiline, Timeout)]
    private static partial Regex NoisePattern { get; }

    /// <summary>Matches a word, or the start of a name that is completed at run time, after a keyword.</summary>
    [GeneratedRegex($@"{Keyword}(?<name>[a-z]+|[a-z_]+_)\b", RegexOptions.ExplicitCapture, Timeout)]
    private static partial Regex WordPattern { get; }

    /// <summary>Matches a name that contains an underscore.</summary>
    [GeneratedRegex(
        $@"(?:\b(?<write>(?i:{WriteKeywords}))\s+|{LiteralStart}|(?<![\w@.]))(?<name>[a-z]+(?:_[a-z]+)+)\b",
        RegexOptions.ExplicitCapture,
        Timeout
    )]
    private static partial Regex SnakeCasePattern { get; }

    [GeneratedRegex($@"{Keyword}\{{(?:(?<type>\w+)\.)?(?<member>\w+)\}}", RegexOptions.ExplicitCapture, Timeout)]
    private static partial Regex InterpolatedNamePattern { get; }

    /// <summary>Matches a member whose value is text, up to the next one. It relies on the formatting.</summary>
    [GeneratedRegex(
        @"^    (?<access>public|internal|private) (?<modifiers>(?:[a-z]+ )*)(?:string\??|string\[\]|IEnumerable<string>) "
            + @"(?<name>\w+)(?<body>.*(?:\n(?!    (?:public|internal|private|protected) ).*)*)",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        Timeout
    )]
    private static partial Regex TextMemberPattern { get; }

    /// <param name="sources">The text of each file, by its path.</param>
    public static List<TableUse> Find(IEnumerable<string> tables, Dictionary<string, string> sources)
    {
        var finder = new TableUseFinder(tables, sources);
        var direct = finder._sources.SelectMany(source => finder.FindInText(source.Key, source.Value));
        return [.. direct.Concat(sources.Keys.SelectMany(finder.FindBorrowedWrites)).Distinct()];
    }

    private static string GetTypeName(string file) => Path.GetFileName(file).Split('.')[0];

    private static Regex CreatePattern(string pattern) => new(pattern, RegexOptions.ExplicitCapture, Poll.Timeout);

    /// <summary>Returns a member's text together with that of the members that it uses.</summary>
    private static string Expand(Match member, List<Match> members)
    {
        var body = member.Groups["body"].Value;
        var others = members.FindAll(other => other != member);
        var used = others.Where(other => body.Contains(other.Groups["name"].Value, StringComparison.Ordinal));
        return string.Join('\n', used.Select(other => Expand(other, others)).Prepend(body));
    }

    private IEnumerable<TableUse> FindInText(string file, string text)
    {
        var written =
            from match in WordPattern.Matches(text).Concat(SnakeCasePattern.Matches(text))
            from table in ListTables(match.Groups["name"].Value)
            select new TableUse(file, table, match.Groups["write"].Success);
        var interpolated =
            from match in InterpolatedNamePattern.Matches(text)
            from declaring in match.Groups["type"].Success ? _filesByType[match.Groups["type"].Value] : [file]
            let declaration = CreatePattern($@"\b{match.Groups["member"]} =>?\s+\$?""+\s*(?:FROM )?(?<name>\w+)")
            from value in declaration.Matches(_sources[declaring])
            from table in ListTables(value.Groups["name"].Value)
            select new TableUse(file, table, match.Groups["write"].Success);
        return written.Concat(interpolated);
    }

    private IEnumerable<string> ListTables(string name) =>
        name.EndsWith('_')
            ? _tables.Where(table => table.StartsWith(name, StringComparison.Ordinal))
            : _tables.Where(table => table == name);

    /// <summary>Finds the files that use a writing fragment of the given file.</summary>
    private IEnumerable<TableUse> FindBorrowedWrites(string file)
    {
        var members = TextMemberPattern.Matches(_sources[file]).ToList();
        foreach (var member in members.Where(candidate => candidate.Groups["access"].Value != "private"))
        {
            var writes = FindInText(file, Expand(member, members)).Where(use => use.IsWrite).ToList();
            if (writes.Count == 0)
            {
                continue;
            }

            var isStatic = member.Groups["modifiers"].Value.Split(' ').Any(word => word is "static" or "const");
            var reference = CreatePattern($@"{(isStatic ? GetTypeName(file) : "")}\.{member.Groups["name"]}\b");
            foreach (var (user, _) in _sources.Where(source => reference.IsMatch(source.Value)))
            {
                foreach (var write in writes)
                {
                    yield return write with
                    {
                        File = user,
                    };
                }
            }
        }
    }
}

/// <param name="File">The path from the repository's root.</param>
internal sealed record TableUse(string File, string Table, bool IsWrite);
