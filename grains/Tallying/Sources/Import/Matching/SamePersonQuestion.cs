using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Asks whether matched rows name the holders of their tickets.</summary>
internal static class SamePersonQuestion
{
    public const string OtherPerson = "separate";
    public const string SamePerson = "same";

    private static readonly ImportChoice[] s_choices =
    [
        new(OtherPerson, Translatable("Another person")),
        new(SamePerson, Translatable("The same person")),
    ];

    /// <summary>Shows both sides of each match, and returns the rows that are other people.</summary>
    public static List<PlannedRow> FindOthers(
        PlanDraft draft,
        string id,
        LocalizableText kind,
        IEnumerable<PlannedRow> rows,
        string? suggestion
    ) =>
        FindOthers(
            draft,
            id,
            example => Translatable("{kind}, such as {example}", kind, example),
            row => DescribeBothSides(draft, row),
            rows,
            suggestion
        );

    /// <param name="getText">Returns the question, given the description of the first row.</param>
    public static List<PlannedRow> FindOthers(
        PlanDraft draft,
        string id,
        Func<LocalizableText, LocalizableText> getText,
        Func<PlannedRow, LocalizableText> describe,
        IEnumerable<PlannedRow> rows,
        string? suggestion
    )
    {
        var ordered = rows.OrderBy(row => row.Line).ToList();
        if (ordered.Count == 0)
        {
            return [];
        }

        id = draft.SessionId is { } session ? QuestionList.CreateId(id, $"{session}") : id;
        var text = getText(describe(ordered[0]));
        var answers = draft.Questions.AskForEach(
            new(id, Translatable("Same person or another?"), text, ordered.Count, s_choices)
            {
                Suggestion = suggestion,
            },
            ordered.ConvertAll(row => ($"{row.CertificateId}", row.Line, describe(row)))
        );
        return [.. ordered.Where((_, index) => answers[index] == OtherPerson)];
    }

    public static LocalizableText DescribeBothSides(PlanDraft draft, PlannedRow row) =>
        Translatable(
            "“{current}” here, “{imported}” in the file",
            draft.Known.MayBeShown ? Describe(row.CurrentName, row.Ticket!.Recipient) : "…",
            Describe(row.Result.Name, row.Key.Email)
        );

    private static string Describe(string name, string email) =>
        ColumnText.Truncate(ImportRow.JoinDetails(name, email));
}
