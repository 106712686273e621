namespace Actors.Importing;

/// <summary>Collects the questions of one import, and looks up their answers.</summary>
public sealed class QuestionList(ImportTable table)
{
    /// <summary>The number of rows of one question that can be decided one by one.</summary>
    private const int MaxRowQuestions = 30;

    private readonly List<ImportQuestion> _questions = [];

    public IReadOnlyList<ImportQuestion> Questions => _questions;

    /// <summary>Returns the ID of a question about a cell value. It is a hash, because IDs appear in URLs.</summary>
    public static string CreateId(string prefix, string value) => $"{prefix}-{TextHash.ToHex(value, bytes: 5)}";

    /// <summary>Adds a question, whose <see cref="ImportQuestion.Answer"/> is its default, if it has one.</summary>
    /// <returns>The answer or, so that a preview can be shown, the suggestion. Null if there is neither.</returns>
    public string? Ask(ImportQuestion question)
    {
        var answer = question.Answer ?? (table.AcceptsSuggestions ? question.Suggestion : null);
        if (table.Answers.TryGetValue(question.Id, out var given))
        {
            answer = question.Choices.Any(choice => choice.Value == given) ? given : null;
        }

        _questions.Add(question with { Answer = answer });
        return answer ?? question.Suggestion;
    }

    /// <summary>Asks a question about several rows, and lets the user answer differently for each of the first.</summary>
    /// <param name="rows">The rows in the order of the file. A key must identify its row in later files too.</param>
    /// <param name="suggestions">A suggestion for each row, which holds until the common question is answered.</param>
    /// <returns>The answer for each row, in the same order.</returns>
    public string?[] AskForEach(
        ImportQuestion question,
        IReadOnlyList<(string Key, int Line, LocalizableText Text)> rows,
        IReadOnlyList<string?>? suggestions = null
    )
    {
        var commonAnswer = Ask(question);
        var answers =
            suggestions is null || table.Answers.ContainsKey(question.Id)
                ? Enumerable.Repeat(commonAnswer, rows.Count).ToArray()
                : suggestions.ToArray();
        if (rows.Count == 1)
        {
            return answers;
        }

        foreach (var (index, (key, line, text)) in rows.Take(MaxRowQuestions).Index())
        {
            var label = Translatable("Line {line}: {reason}", line, text);
            var id = CreateId(question.Id, key);
            answers[index] = Ask(
                new(id, question.Topic, label, Count: 1, question.Choices) { Answer = answers[index] }
            );
        }

        return answers;
    }
}
