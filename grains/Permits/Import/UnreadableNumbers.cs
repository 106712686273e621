using Actors.Importing;

namespace Actors.Permits;

/// <summary>Asks before a new number is assigned to a row whose own number seems to be damaged.</summary>
internal static class UnreadableNumbers
{
    private const string Assign = "assign";
    private const string Refuse = "refuse";

    /// <summary>Returns the plan with these rows refused, unless the user wants new numbers for them.</summary>
    /// <remarks>Among the office's own numbers, such as AT-26-042, only a spreadsheet's error stands out.</remarks>
    public static PlannedPermit[] Ask(PlannedPermit[] plan, ImportTable table, QuestionList questions)
    {
        var cells = plan.Select(GetCell).Where(cell => cell.Length > 0).ToList();
        var hasPermitNumbers = cells.Count(cell => PermitRequestRules.ParseNumber(cell) is not null) * 2 > cells.Count;
        var unreadable = Array.FindAll(plan, IsUnreadable);
        if (unreadable.Length == 0)
        {
            return plan;
        }

        var question = new ImportQuestion(
            "numbers",
            PermitColumns.Number.Label,
            Translatable(
                "“{value}” in line {line} is not a number of 6 to 15 digits. What should happen to such rows?",
                ColumnText.Truncate(GetCell(unreadable[0])),
                unreadable[0].Row.Source.Line
            ),
            unreadable.Length,
            [
                new ImportChoice(Refuse, Translatable("Refuse them, so that I can correct the file")),
                new ImportChoice(Assign, Translatable("Keep it as the reference, and assign a new number")),
            ]
        );
        return questions.Ask(question with { Suggestion = Refuse }) is Assign
            ? plan
            : Array.ConvertAll(plan, planned => IsUnreadable(planned) ? Reject(planned) : planned);

        string GetCell(PlannedPermit planned) => table.GetCell(planned.Row.Source, PermitColumns.Number);

        bool IsUnreadable(PlannedPermit planned) =>
            planned is { Number: null, Row.Outcome: ImportOutcome.New }
            && GetCell(planned) is [_, ..] cell
            && (hasPermitNumbers || CellErrors.IsError(cell));
    }

    private static PlannedPermit Reject(PlannedPermit planned)
    {
        var row = planned.Row with { Warnings = [] };
        return planned with { Row = row.RejectIfProblem(new("number_invalid", PermitRequestRules.NumberRule)) };
    }
}
