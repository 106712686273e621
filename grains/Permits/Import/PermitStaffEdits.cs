using Actors.Importing;

namespace Actors.Permits;

/// <summary>Keeps what staff have entered or changed since the last import, unless the user prefers the file.</summary>
internal static class PermitStaffEdits
{
    private const string Keep = "keep";
    private const string UseFile = "file";

    private static readonly ImportChoice[] s_choices =
    [
        new(Keep, Translatable("Keep what is here")),
        new(UseFile, Translatable("Use the file")),
    ];

    /// <summary>Lists the values of a row that would replace one which no import has set.</summary>
    public static IEnumerable<PermitDifference> Find(MatchedRow row, ImportTable table, ImportedKinds kinds)
    {
        var current = row.Permit.Entry;
        foreach (var name in row.Fields)
        {
            if (FindOrigin(row, name) is { } origin)
            {
                var changed = current.WithValues(row.Planned.Entry, [name]);
                yield return new(name, origin, PermitUpdates.ListChanges(table, kinds, current, changed).First());
            }
        }
    }

    /// <summary>Asks about the differences, and notes in each row which of the permit's values it keeps.</summary>
    public static void Ask(List<MatchedRow> rows, QuestionList questions)
    {
        foreach (var origin in Enum.GetValues<DifferenceOrigin>())
        {
            var affected = rows.FindAll(row => row.Differences.Any(difference => difference.Origin == origin));
            if (affected.Count == 0)
            {
                continue;
            }

            var texts = affected.ConvertAll(row =>
                ($"{row.Permit.Number}/{row.Term.Starts:O}", row.Line, DescribeRow(row, origin))
            );
            var answers = questions.AskForEach(CreateQuestion(origin, affected.Count), texts);
            foreach (var row in affected.Where((_, index) => answers[index] != UseFile))
            {
                foreach (var difference in row.Differences.Where(difference => difference.Origin == origin))
                {
                    row.Keep(difference);
                }
            }
        }
    }

    public static ImportProblem? FindWarning(MatchedRow row) =>
        row.Kept.IsEmpty
            ? null
            : new("change_kept", Translatable("What is here is kept. {changes}", Describe(row.Kept)));

    /// <summary>Returns null if the row's value applies without a question.</summary>
    private static DifferenceOrigin? FindOrigin(MatchedRow row, string name)
    {
        var here = row.Permit.Entry.GetValue(name);
        var inFile = row.Planned.Entry.GetValue(name);
        if (here == inFile)
        {
            return null;
        }

        if (row.Permit.Baseline is { } baseline && baseline.Fields.Contains(name, StringComparer.Ordinal))
        {
            return baseline.Differing.FirstOrDefault(item => item.Field == name)?.Value switch
            {
                null => null,
                var listed when listed == inFile => DifferenceOrigin.Here,
                _ => DifferenceOrigin.Both,
            };
        }

        if (inFile.Length == 0)
        {
            return DifferenceOrigin.UnknownAndEmpty;
        }

        return here.Length == 0 || row.Planned.IsConfirmed ? null : DifferenceOrigin.Unknown;
    }

    /// <remarks>
    /// A file that has not changed says nothing new, so keeping the staff's change needs no confirmation.
    /// </remarks>
    private static ImportQuestion CreateQuestion(DifferenceOrigin origin, int count) =>
        origin switch
        {
            DifferenceOrigin.Here => new(
                "edits",
                Translatable("Changed here since the last import"),
                Translatable("Which version applies to permits that were changed only here?"),
                count,
                s_choices
            )
            {
                Answer = Keep,
                Suggestion = Keep,
            },
            DifferenceOrigin.Both => new(
                "conflicts",
                Translatable("Changed both here and in the file"),
                Translatable("Which version applies to permits that were changed on both sides?"),
                count,
                s_choices
            )
            {
                Suggestion = Keep,
            },
            DifferenceOrigin.Unknown => new(
                "differences",
                Translatable("Different, with no record of an earlier import"),
                Translatable("These values may have been entered by hand. Which version applies?"),
                count,
                s_choices
            )
            {
                Suggestion = UseFile,
            },
            _ => new(
                "emptied",
                Translatable("Empty in the file, with no record of an earlier import"),
                Translatable(
                    "These values may have been entered by hand. Using the file clears them. Which version applies?"
                ),
                count,
                s_choices
            )
            {
                Suggestion = Keep,
            },
        };

    private static LocalizableText DescribeRow(MatchedRow row, DifferenceOrigin origin) =>
        Translatable(
            "{name}. {changes}",
            row.Planned.Row.Name,
            Describe(row.Differences.Where(difference => difference.Origin == origin))
        );

    private static LocalizableText Describe(IEnumerable<PermitDifference> differences) =>
        JoinSentences(
            differences.Select(difference =>
                Translatable(
                    "{field}: “{current}” here, “{imported}” in the file.",
                    difference.Change.Field,
                    difference.Change.Old,
                    difference.Change.New
                )
            )
        );
}
