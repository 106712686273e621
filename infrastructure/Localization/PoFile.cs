using System.Text.RegularExpressions;

namespace Actors.Localization;

/// <summary>The headers and translations of a gettext PO file.</summary>
/// <remarks>
/// The build validates the files, so this class only reads them. The format is described in the GNU gettext manual,
/// chapter 3, "The Format of PO Files".
/// </remarks>
internal sealed partial class PoFile
{
    private readonly Dictionary<(string? Context, string English), string[]> _translations = [];
    private readonly Dictionary<string, string> _headers = new(StringComparer.OrdinalIgnoreCase);

    public PoFile(TextReader reader)
    {
        var entry = new Entry();
        while (reader.ReadLine()?.Trim() is { } line)
        {
            var continuesEntry = line.StartsWith('"') || line.StartsWith("msgstr", StringComparison.Ordinal);
            if (entry.HasTranslation && !continuesEntry)
            {
                Add(entry);
                entry = new Entry();
            }

            entry.Read(line);
        }

        Add(entry);
    }

    public string? FindHeader(string name) => _headers.GetValueOrDefault(name);

    /// <summary>Returns the translation, one string per plural form, or null if the text is not translated.</summary>
    public string[]? FindTranslation(string? context, string english) =>
        _translations.GetValueOrDefault((context, english));

    private void Add(Entry entry)
    {
        if (entry is { English: "", HasTranslation: true })
        {
            foreach (var header in entry.Forms[0].Split('\n'))
            {
                if (header.Split(':', 2, StringSplitOptions.TrimEntries) is [var name, var value])
                {
                    _headers[name] = value;
                }
            }
        }
        else if (entry is { English: { } english, HasTranslation: true, IsFuzzy: false } && !entry.Forms.Contains(""))
        {
            _translations[(entry.Context, english)] = entry.Forms;
        }
    }

    private static string Unquote(string line) =>
        EscapeRegex()
            .Replace(line[(line.IndexOf('"', StringComparison.Ordinal) + 1)..^1], escape => escape.Value[1] switch
                {
                    'n' => "\n",
                    'r' => "\r",
                    't' => "\t",
                    var character => character.ToString(),
                });

    [GeneratedRegex(@"\\.", RegexOptions.NonBacktracking)]
    private static partial Regex EscapeRegex();

    /// <summary>One entry: a list of keywords, each followed by a string that can continue on further lines.</summary>
    private sealed class Entry
    {
        private readonly List<(string Keyword, string Text)> _fields = [];

        public bool IsFuzzy { get; private set; }

        public bool HasTranslation => _fields.Exists(IsTranslation);

        public string? Context => _fields.Find(item => item.Keyword == "msgctxt").Text;

        public string? English => _fields.Find(item => item.Keyword == "msgid").Text;

        public string[] Forms => [.. _fields.Where(IsTranslation).Select(item => item.Text)];

        public void Read(string line)
        {
            if (line.StartsWith("msg", StringComparison.Ordinal))
            {
                _fields.Add((line.Split([' ', '\t', '"'], 2)[0], Unquote(line)));
            }
            else if (line.StartsWith('"'))
            {
                var (keyword, text) = _fields[^1];
                _fields[^1] = (keyword, text + Unquote(line));
            }
            else if (line.StartsWith("#,", StringComparison.Ordinal))
            {
                IsFuzzy = line.Contains("fuzzy", StringComparison.Ordinal);
            }
            else if (line.StartsWith("#~", StringComparison.Ordinal))
            {
                // A line that starts with "#~" belongs to an obsolete entry. Reset the fuzzy flag, so that it does not
                // carry over to the next entry.
                IsFuzzy = false;
            }
        }

        private static bool IsTranslation((string Keyword, string Text) item) =>
            item.Keyword.StartsWith("msgstr", StringComparison.Ordinal);
    }
}
