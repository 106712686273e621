using Actors.Importing;

namespace Actors.Api.Tallying.Sources;

/// <summary>Keeps what staff have changed since the last import, unless the user prefers the file.</summary>
internal sealed class DeskChanges(ImportBaselines baselines, QuestionList questions, ImportDifferences texts)
{
    private const string Keep = "keep";
    private const string UseFile = "file";

    private static readonly ImportChoice[] s_choices =
    [
        new(Keep, Translatable("Keep what is here")),
        new(UseFile, Translatable("Use the file")),
    ];

    /// <summary>Asks about the differences, and notes in each row which of the ticket's values it keeps.</summary>
    public void Resolve(IEnumerable<PersonRow> rows)
    {
        var differences = rows.Where(row => row.ExistingCertificate is { Revoked: false, Erased: false })
            .SelectMany(row => baselines.Compare(row), (row, values) => new Difference(row, values.Key, [.. values]))
            .ToLookup(difference => difference.Origin);
        Resolve(
            [.. differences[ChangeOrigin.Both]],
            "conflicts",
            Translatable("Changed both here and in the file"),
            Translatable("Which version applies to tickets that were changed on both sides?")
        );
        Resolve(
            [.. differences[ChangeOrigin.Unknown]],
            "differences",
            Translatable("Different, with no record of an earlier import"),
            Translatable("These values were not imported, so they may be corrections. Which version applies?")
        );
        Resolve(
            [.. differences[ChangeOrigin.Desk]],
            "edits",
            Translatable("Changed here since the last import"),
            Translatable("Which version applies to tickets that were changed only here?")
        );
    }

    private void Resolve(List<Difference> differences, string id, LocalizableText topic, LocalizableText text)
    {
        if (differences.Count == 0)
        {
            return;
        }

        // A file that has not changed says nothing new, so keeping the staff's change needs no confirmation.
        var question = new ImportQuestion(id, topic, text, differences.Count, s_choices)
        {
            Answer = differences[0].Origin is ChangeOrigin.Desk ? Keep : null,
            Suggestion = Keep,
        };
        var ordered = differences.OrderBy(difference => difference.Row.Result.Source.Line).ToList();
        var answers = questions.AskForEach(
            question,
            ordered.ConvertAll(item =>
                ($"{item.Row.CertificateId}", item.Row.Result.Source.Line, Describe(item.Row, item.Values))
            )
        );
        foreach (var ((row, _, values), answer) in ordered.Zip(answers))
        {
            var description = Describe(row, values);
            if (answer == UseFile)
            {
                var replaced = Translatable("The file replaces what is here. {changes}", description);
                row.Result = row.Result.WarnIfProblem(new("change_replaced", replaced));
            }
            else
            {
                row.KeptValues.UnionWith(values.Select(value => value.Key));
                var kept = Translatable("What is here is kept. {changes}", description);
                row.Result = row.Result.WarnIfProblem(new("change_kept", kept));
            }
        }
    }

    private LocalizableText Describe(PersonRow row, ImportedValue[] values) =>
        JoinSentences(values.Select(value => DescribeValue(row, value)));

    private LocalizableText DescribeValue(PersonRow row, ImportedValue value) =>
        value.Key == ImportedValue.BlockedKey
            ? Translatable("The ticket was unblocked here, but is not valid in the file.")
            : Translatable(
                "{field}: “{current}” here, “{imported}” in the file.",
                value.Label,
                texts.FormatCurrent(row, value.Key, value.Current),
                texts.Format(row, value.Key, value.InFile)
            );

    private sealed record Difference(PersonRow Row, ChangeOrigin Origin, ImportedValue[] Values);
}
