namespace Actors.Tallying.Sources;

/// <summary>Which answers a question accepts. Every answer is a text, which is empty if none was given.</summary>
public static class SignUpAnswers
{
    /// <summary>The answer of a ticked checkbox. Lists and exports can show it as it is, in any language.</summary>
    public const string Ticked = "✓";

    public static bool IsValid(SignUpQuestion question, string text) =>
        question.Kind switch
        {
            _ when text.Length == 0 => !question.IsRequired,
            SignUpQuestionKind.Choice => question.Choices.Contains(text, StringComparer.Ordinal),
            SignUpQuestionKind.Checkbox => text == Ticked,
            _ => SignUpRules.IsLine(text, SignUpLimits.MaxAnswerLength, question.IsRequired),
        };

    /// <summary>Returns whether a question has the choices that its kind needs, and no others.</summary>
    public static bool HasValidChoices(SignUpQuestion question) =>
        question.Kind switch
        {
            SignUpQuestionKind.Choice => question.Choices.Length is >= 2 and <= SignUpLimits.MaxChoices
                && question.Choices.All(IsValidChoice)
                && question.Choices.Distinct(StringComparer.Ordinal).Count() == question.Choices.Length,
            SignUpQuestionKind.Text or SignUpQuestionKind.Checkbox => question.Choices.IsEmpty,
            _ => false,
        };

    private static bool IsValidChoice(string choice) =>
        SignUpRules.IsLine(choice, SignUpLimits.MaxChoiceLength, isRequired: true);

    /// <summary>Returns answers as they are stored: with the wording of their questions.</summary>
    internal static ImmutableArray<TextPair> ToPairs(SignUpSettings settings, ImmutableArray<string> answers) =>
        [.. settings.Questions.Zip(answers, (question, text) => new TextPair(question.Text, text.Trim()))];

    /// <summary>Returns the wording of the questions at some indexes.</summary>
    internal static ImmutableArray<string> ListQuestions(SignUpSettings settings, ImmutableArray<int> indexes) =>
        [.. settings.Questions.Where((_, index) => indexes.Contains(index)).Select(question => question.Text)];

    /// <summary>Applies the form for changes. Answers to questions that are no longer asked stay.</summary>
    /// <remarks>An earlier disclosure covers only the answer that it was given for.</remarks>
    internal static SignUp Change(SignUp signUp, ImmutableArray<TextPair> given, ImmutableArray<string> disclosed)
    {
        var answers = given.AddRange(signUp.Answers.Where(old => given.All(answer => answer.Key != old.Key)));
        var unchanged = signUp.Answers.Intersect(answers).Select(answer => answer.Key);
        return signUp with
        {
            Answers = answers,
            Disclosed = [.. signUp.Disclosed.Intersect(unchanged).Union(disclosed)],
        };
    }

    internal static bool AreValid(SignUpSettings settings, ImmutableArray<string> answers) =>
        answers.Length == settings.Questions.Length && settings.Questions.Zip(answers, IsValid).All(isValid => isValid);
}
