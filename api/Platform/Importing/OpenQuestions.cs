using Actors.Importing;

namespace Actors.Api.Importing;

/// <summary>Refuses an import whose questions are not all answered.</summary>
public static class OpenQuestions
{
    public static readonly Problem Problem = new(
        "questions_open",
        400,
        Translatable("Answer all questions before you import. Nothing has been saved.")
    );

    /// <exception cref="ProblemException">A question has no answer.</exception>
    public static void ThrowIfOpen(this IEnumerable<ImportQuestion> questions)
    {
        var open = questions.Where(question => question.Answer is null).ToList();
        if (open.Count == 0)
        {
            return;
        }

        var first = open[0];
        var detail = Translatable(
            "The file raises questions, so nothing has been saved. The first is: {question} ({topic}). Answer it "
                + "with '{parameter}' followed by one of: {choices}. 'preview=true' lists all questions, and "
                + "'suggestions=true' accepts the suggested answers.",
            first.Text,
            first.Topic,
            first.Parameter,
            string.Join(", ", first.Choices.Select(choice => choice.Value))
        );
        var parameter = first.Id is ImportQuestion.SheetId or ImportQuestion.HeaderLineId ? first.Id : "answers";
        throw new ProblemException(
            Problem,
            detail,
            ("errors", new Dictionary<string, LocalizableText[]> { [parameter] = [detail] }),
            ("questions", open.ConvertAll(question => question.Id))
        );
    }
}
