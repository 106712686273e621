namespace Actors.Importing;

/// <summary>
/// The headings that divide a list into sections, such as "Waiting list". A heading acts as the status of the rows
/// below it, up to the next heading.
/// </summary>
internal sealed class SectionHeadings
{
    private const string NotAHeading = "row";
    private const int MaxQuestions = 30;

    /// <summary>The number of cells that all other rows must fill for a lone cell to stand out among them.</summary>
    private const int MinFilledForContrast = 3;

    private readonly IReadOnlyList<SheetRow> _rows;
    private readonly List<Heading> _candidates;
    private readonly Dictionary<int, RowStatus> _statusesByLine = [];

    /// <summary>Whether the whole list is in groups, such as classes, with no evidence of a status.</summary>
    private readonly bool _onlyGroups;

    /// <param name="isExcluded">Returns whether a row is a total or a person, which begin no section.</param>
    public SectionHeadings(ImportTable table, Func<SheetRow, bool> isExcluded)
    {
        _rows = table.Rows;
        var indexes = FindIndexes(table).FindAll(index => !isExcluded(table.Rows[index]));
        var ends = indexes.Skip(1).Append(_rows.Count);
        _candidates = [.. indexes.Zip(ends, CreateHeading)];
        _onlyGroups =
            indexes is [0, _, ..]
            && _candidates.Skip(1).All(heading => heading.IsSetApart)
            && indexes.TrueForAll(index => _rows[index + 1].FilledCount >= MinFilledForContrast)
            && _candidates.TrueForAll(heading => StatusWords.ReadValue(heading.Text) is null)
            && !ShopExports.IsOne(table);
    }

    /// <summary>The numbers of the rows that may be headings, whatever the answers are.</summary>
    public IEnumerable<int> CandidateLines => _candidates.Select(heading => heading.Row.Line);

    /// <summary>Returns the status of a row's section. Rows above the first heading are valid.</summary>
    public RowStatus GetStatus(SheetRow row) => _statusesByLine.GetValueOrDefault(row.Line);

    /// <summary>Asks what each heading means.</summary>
    /// <param name="quote">Returns the text that may be shown for a row.</param>
    /// <returns>The status of each heading's section, by the heading's row number.</returns>
    public Dictionary<int, RowStatus> Ask(QuestionList questions, StatusChoices choices, Func<SheetRow, string> quote)
    {
        var topic = Translatable("Sections of the list");
        ImportChoice[] answers = [.. choices.All, new(NotAHeading, Translatable("This is not a heading"))];
        var headings = new Dictionary<int, RowStatus>();
        var groups = _candidates.GroupBy(heading => heading.Text, StringComparer.Ordinal).ToList();

        // Headings that are known to refuse tickets must not end up in the question that the remaining ones share.
        var listed = groups
            .OrderByDescending(same => StatusWords.ReadValue(same.Key) > RowStatus.Valid)
            .Take(MaxQuestions)
            .Select(same => same.Key)
            .ToHashSet(StringComparer.Ordinal);
        foreach (var same in groups.Where(item => listed.Contains(item.Key)))
        {
            var first = same.First();
            var text = Translatable(
                "Line {line} looks like a heading: “{text}”. What applies to the rows below it?",
                first.Row.Line,
                quote(first.Row)
            );

            // A name can also be a status word, so the words alone do not justify a suggestion.
            var suggestion = first.IsSetApart ? StatusWords.ReadValue(first.Text) : null;
            AskMeaning(QuestionList.CreateId("section", same.Key), text, [.. same], suggestion);
        }

        var others = _candidates.FindAll(heading => !listed.Contains(heading.Text));
        if (others.Count > 0)
        {
            var text = Translatable(
                "More lines look like headings, starting with line {line}. What applies to the rows below them?",
                others[0].Row.Line
            );
            AskMeaning("section-other", text, others, null);
        }

        var status = RowStatus.Valid;
        foreach (var row in _rows)
        {
            status = headings.GetValueOrDefault(row.Line, status);
            _statusesByLine[row.Line] = status;
        }

        return headings;

        void AskMeaning(string id, LocalizableText label, List<Heading> asked, RowStatus? likely)
        {
            var count = asked.Sum(heading => heading.RowCount);
            var answer = questions.Ask(
                new ImportQuestion(id, topic, label, count, answers)
                {
                    Suggestion = choices.ToAnswer(likely),
                    Answer = _onlyGroups ? StatusChoices.Valid : null,
                }
            );
            if (answer != NotAHeading)
            {
                asked.ForEach(heading => headings[heading.Row.Line] = StatusChoices.ToStatus(answer));
            }
        }
    }

    /// <summary>Returns the positions of the rows that have a single text and stand out from the others.</summary>
    private static List<int> FindIndexes(ImportTable table)
    {
        var rows = table.Rows;
        var secretColumn = table.SecretColumn;
        var footer = OddRowFinder.FindFooter(rows).Select(row => row.Line).ToHashSet();
        var isWide = rows.Count(row => row.FilledCount > 1) * 2 > rows.Count;
        var hasContrast = rows.All(row => row.FilledCount is 1 or >= MinFilledForContrast);
        var loneTexts = Enumerable
            .Range(0, Math.Max(0, rows.Count - 1))
            .Where(index => rows[index] is { FilledCount: 1, HasEmail: false })
            .Where(index => GetText(rows[index]).Any(char.IsLetter))
            .ToList();
        var found = loneTexts.FindAll(IsHeading);

        // In a list with sections, the first heading usually follows the header without an empty row.
        if (found is [> 0, ..] && loneTexts[0] == 0 && IsAmongFullerRows(0))
        {
            found.Insert(0, 0);
        }

        return found;

        bool IsHeading(int index)
        {
            var text = GetText(rows[index]);
            if (StatusWords.ReadValue(text) is not null || text.EndsWith(':'))
            {
                return true;
            }

            if (footer.Contains(rows[index + 1].Line))
            {
                return false;
            }

            // In a double-spaced list of names, every row follows an empty one.
            var beginsBlock =
                OddRowFinder.FollowsEmptyRow(rows, index) && (isWide || !OddRowFinder.FollowsEmptyRow(rows, index + 1));
            return beginsBlock || (hasContrast && IsAmongFullerRows(index));
        }

        bool IsAmongFullerRows(int index) =>
            rows[index][secretColumn].Length == 0
            && rows[index + 1].FilledCount > 1
            && (index == 0 || rows[index - 1].FilledCount > 1);
    }

    private static string GetText(SheetRow row) => row.Cells.First(cell => cell.Length > 0);

    private Heading CreateHeading(int index, int end) =>
        new(_rows[index], GetText(_rows[index]), end - index - 1, OddRowFinder.FollowsEmptyRow(_rows, index));

    private sealed record Heading(SheetRow Row, string Text, int RowCount, bool IsSetApart);
}
