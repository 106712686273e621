using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Keeps what staff have changed since the last import, unless the user prefers the file.</summary>
internal static class StaffEditRules
{
    private const string Keep = "keep";
    private const string UseFile = "file";

    private static readonly ImportChoice[] s_choices =
    [
        new(Keep, Translatable("Keep what is here")),
        new(UseFile, Translatable("Use the file")),
    ];

    /// <summary>Asks about the differences, and notes in each row which of the ticket's values it keeps.</summary>
    public static IEnumerable<PlannedRow> AskWhichVersionApplies(PlanDraft draft)
    {
        var differences = draft
            .AcceptedRows.Where(row => row.Ticket is { Revoked: false, Erased: false })
            .SelectMany(
                row => draft.Baselines.Compare(row),
                (row, values) => new Difference(row, values.Key, [.. values])
            )
            .ToLookup(difference => difference.Origin);
        var conflicts = Ask(
            draft,
            [.. differences[ChangeOrigin.Both]],
            "conflicts",
            Translatable("Changed both here and in the file"),
            Translatable("Which version applies to tickets that were changed on both sides?")
        );
        var unexplained = Ask(
            draft,
            [.. differences[ChangeOrigin.Unknown]],
            "differences",
            Translatable("Different, with no record of an earlier import"),
            Translatable("These values were not imported, so they may be corrections. Which version applies?")
        );
        var edits = Ask(
            draft,
            [.. differences[ChangeOrigin.Here]],
            "edits",
            Translatable("Changed here since the last import"),
            Translatable("Which version applies to tickets that were changed only here?")
        );
        return conflicts.Concat(unexplained).Concat(edits);
    }

    private static IEnumerable<PlannedRow> Ask(
        PlanDraft draft,
        List<Difference> differences,
        string id,
        LocalizableText topic,
        LocalizableText text
    )
    {
        if (differences.Count == 0)
        {
            yield break;
        }

        // A file that has not changed says nothing new, so keeping the staff's change needs no confirmation.
        var question = new ImportQuestion(id, topic, text, differences.Count, s_choices)
        {
            Answer = differences[0].Origin is ChangeOrigin.Here ? Keep : null,
            Suggestion = Keep,
        };
        var ordered = differences.OrderBy(difference => difference.Row.Line).ToList();
        var answers = draft.Questions.AskForEach(
            question,
            ordered.ConvertAll(item =>
                ($"{item.Row.CertificateId}", item.Row.Line, Describe(draft.Differences, item.Row, item.Values))
            )
        );
        foreach (var ((compared, _, values), answer) in ordered.Zip(answers))
        {
            // An earlier question may have decided other values of the same row.
            var row = draft.AllRows[compared.Position];
            var description = Describe(draft.Differences, row, values);
            if (answer == UseFile)
            {
                var replaced = Translatable("The file replaces what is here. {changes}", description);
                yield return row.Warn(new("change_replaced", replaced));
            }
            else
            {
                var kept = Translatable("What is here is kept. {changes}", description);
                yield return row.Keep(values.Select(value => value.Key)).Warn(new("change_kept", kept));
            }
        }
    }

    private static LocalizableText Describe(ImportDifferences texts, PlannedRow row, ImportedValue[] values) =>
        JoinSentences(values.Select(value => DescribeValue(texts, row, value)));

    private static LocalizableText DescribeValue(ImportDifferences texts, PlannedRow row, ImportedValue value) =>
        value.Key == ImportedValue.BlockedKey
            ? Translatable("The ticket was unblocked here, but is not valid in the file.")
            : Translatable(
                "{field}: “{current}” here, “{imported}” in the file.",
                value.Label,
                texts.FormatCurrent(row, value.Key, value.Current),
                texts.Format(row, value.Key, value.InFile)
            );

    private sealed record Difference(PlannedRow Row, ChangeOrigin Origin, ImportedValue[] Values);
}
