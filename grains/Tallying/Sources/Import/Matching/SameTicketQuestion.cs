using Actors.Importing;

namespace Actors.Tallying.Sources;

/// <summary>Asks whether rows with another number, barcode or booking correct their tickets or add to them.</summary>
internal static class SameTicketQuestion
{
    public const string OtherTicket = SamePersonQuestion.OtherPerson;
    public const string SameTicket = SamePersonQuestion.SamePerson;

    private static readonly ImportChoice[] s_choices =
    [
        new(OtherTicket, Translatable("Add another ticket")),
        new(SameTicket, Translatable("Correct the existing ticket")),
    ];

    /// <summary>Shows both sides of each match, and returns the rows that are other tickets.</summary>
    public static List<PlannedRow> FindOthers(
        PlanDraft draft,
        string id,
        LocalizableText kind,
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
        var text = Translatable("{kind}, such as {example}", kind, DescribeBothSides(draft, ordered[0]));
        var answers = draft.Questions.AskForEach(
            new(id, Translatable("Same ticket or another?"), text, ordered.Count, s_choices)
            {
                Suggestion = suggestion,
            },
            ordered.ConvertAll(row => ($"{row.CertificateId}", row.Line, DescribeBothSides(draft, row)))
        );
        return [.. ordered.Where((_, index) => answers[index] == OtherTicket)];
    }

    /// <summary>Takes the numbers from the row's values, which leave out one that is also a barcode.</summary>
    private static LocalizableText DescribeBothSides(PlanDraft draft, PlannedRow row)
    {
        var numberKey = ImportedValue.GetMetadataKey(TicketKeys.Reference);
        var numbers = row.ListValues()
            .Where(value => value.Key == numberKey || value.Key == ImportedValue.BookingKey)
            .ToList();
        var current = Describe(row.CurrentName, row.Ticket!.Recipient, numbers.Select(value => value.Current));
        return Translatable(
            "“{current}” here, “{imported}” in the file",
            draft.Known.MayBeShown ? current : "…",
            Describe(row.Result.Name, row.Key.Email, numbers.Select(value => value.InFile))
        );
    }

    private static string Describe(string name, string email, IEnumerable<string> numbers) =>
        ColumnText.Truncate(ImportRow.JoinDetails([name, email, .. numbers]));
}
