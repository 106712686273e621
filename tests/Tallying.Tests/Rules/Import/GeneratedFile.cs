using Actors.Importing;

namespace Actors.Tallying.Tests.Rules;

/// <summary>One version of an attendee list, and what staff do with it.</summary>
/// <param name="Rows">The cells by header. They include columns that this version does not show.</param>
/// <param name="Revokes">Whether cancelled tickets are revoked instead of blocked.</param>
/// <param name="Choice">The index of the answer to every question that has no suggestion.</param>
/// <param name="DeskAction">What happens to one of the event's tickets before the import.</param>
internal sealed record GeneratedFile(
    ImmutableList<string> Headers,
    ImmutableList<ImmutableDictionary<string, string>> Rows,
    bool Revokes,
    int Choice,
    DeskAction DeskAction
)
{
    public bool FollowsAReissue => DeskAction is DeskAction.Replace or DeskAction.Transfer;

    private IEnumerable<ImmutableList<string>> Lines =>
        Rows.Select(row => Headers.ConvertAll(header => row[header])).Prepend(Headers);

    /// <summary>Plans the import, and answers its questions until none is open.</summary>
    public ImportPlan PlanFor(SimulatedEvent target) =>
        PlanFor(target, SimulatedEvent.CreateTable(Lines) with { RevokeCancelled = Revokes });

    /// <summary>Plans the import once more, with the answers that the user gave before.</summary>
    public ImportPlan PlanAgain(SimulatedEvent target, ImportPlan earlier) =>
        PlanFor(target, earlier.File.Context.Table);

    private ImportPlan PlanFor(SimulatedEvent target, ImportTable table)
    {
        var plan = target.Plan(table);
        while (plan.Questions.FirstOrDefault(question => question.Answer is null) is { } open)
        {
            Assert.False(table.Answers.ContainsKey(open.Id), $"The answer to {open.Id} was not accepted.");

            // Every row is an attendee, even if it looks like a total or a heading.
            var answers = open.Choices.Select(choice => choice.Value).ToList();
            var answer = answers.Find(value => value is "import" or "row") ?? answers[Choice % answers.Count];
            table = table with { Answers = table.Answers.Add(open.Id, answer) };
            plan = target.Plan(table);
        }

        return plan;
    }

    public override string ToString() =>
        $"Desk: {DeskAction}, revokes: {Revokes}, choice: {Choice}\n"
        + string.Join('\n', Lines.Select(cells => string.Join(';', cells)));
}

internal enum DeskAction
{
    None,
    Rename,
    Block,
    Replace,
    Transfer,
    Revoke,
    Erase,
}
