using Actors.Importing;
using static Actors.Tallying.Tests.Rules.Schedules;

namespace Actors.Tallying.Tests.Rules;

public sealed class TicketTypeMatcherTests
{
    [Theory]
    [InlineData("Wednesday", 18, "type.first")]
    [InlineData("Thursday", 18, null)]
    [InlineData("thursday", 18, null)]
    [InlineData("Friday", 18, "type.thursday")]
    [InlineData("Thursday", 17, "type.thursday")]
    [InlineData("Thursday", 20, null)]
    public void Ask_AfterMoves_LeavesOpenANameThatPassedToAnotherType(string label, int finalStart, string? answer)
    {
        var rules = CreateRules(
            Days(17, 18),
            new("first", "Wednesday", Windows: [Day(17)]),
            new("thursday", "Thursday", Windows: [Day(18)])
        );
        var history = Move(Move(new(Revision: 1, [rules], HighestLimit: 1), start: 18), finalStart);
        var questions = new QuestionList(new ImportTable("", HeaderLine: 1, [], [], []) { AcceptsSuggestions = true });

        new TicketTypeMatcher(history).Ask(questions, column: 1, [label]);

        Assert.Equal(answer, Assert.Single(questions.Questions).Answer);
    }

    [Theory]
    [InlineData("10 séances", "10 Seances", true)]
    [InlineData("Étudiant", "etudiant", true)]
    [InlineData("400 L", "400l", true)]
    [InlineData("VIP", "VIP+", false)]
    public void Match_OtherSpelling_IgnoresOnlyCaseAccentsAndSpaces(string one, string other, bool isSame)
    {
        var rules = EntryRules.CreateDefault("UTC") with { Types = [new("student", "Étudiant")] };
        var types = new TicketTypeMatcher(new(Revision: 1, [rules], HighestLimit: 1));

        Assert.Equal(isSame, types.Match(one) == types.Match(other));
    }

    private static EntryRulesHistory Move(EntryRulesHistory history, int start)
    {
        var moved = MovedRules.Create(history, new MoveEvent(Days(start, start + 1)));
        return EntryRulesEditor.AddVersion(history, moved, history.GetCurrent().From.AddHours(1));
    }
}
