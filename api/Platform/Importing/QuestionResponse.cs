using Actors.Importing;

namespace Actors.Api.Importing;

/// <summary>A question that a file raises. The file cannot be imported while a question has no answer.</summary>
/// <param name="Id">The question's ID. It is the same for a later file with the same columns and values.</param>
/// <param name="Parameter">The query parameter that answers the question. Append one of the choices to it.</param>
/// <param name="Column">The number of the column that the question is about, or null.</param>
/// <param name="Value">The cell value that the question is about, or null.</param>
/// <param name="Count">The number of rows that the answer affects.</param>
/// <param name="Choices">The possible answers and their meanings.</param>
/// <param name="Suggestion">The answer that <c>suggestions=true</c> gives, or null.</param>
/// <param name="Answer">The answer in effect, or null if the question is open.</param>
public sealed record QuestionResponse(
    string Id,
    string Parameter,
    string Topic,
    string Text,
    int? Column,
    string? Value,
    int Count,
    IReadOnlyDictionary<string, string> Choices,
    string? Suggestion,
    string? Answer
)
{
    internal static QuestionResponse From(ImportQuestion question, Language language) =>
        new(
            question.Id,
            question.Parameter,
            language.Translate(question.Topic),
            language.Translate(question.Text),
            question.Column,
            question.Value,
            question.Count,
            question
                .Choices.DistinctBy(choice => choice.Value)
                .ToDictionary(choice => choice.Value, choice => language.Translate(choice.Label)),
            question.Suggestion,
            question.Answer
        );
}
