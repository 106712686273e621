namespace Actors.Tallying;

/// <summary>A question on the sign-up form.</summary>
/// <param name="IsRequired">Whether it must be answered. A required checkbox must be ticked.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.sign-up-question")]
public sealed record SignUpQuestion(
    string Text,
    bool IsRequired = false,
    SignUpQuestionKind Kind = SignUpQuestionKind.Text
)
{
    /// <summary>The 2 to 12 possible answers of a choice. Empty for the other kinds.</summary>
    [Id(0)]
    public ImmutableArray<string> Choices { get; init; } = [];
}

/// <summary>How a question is answered.</summary>
public enum SignUpQuestionKind
{
    /// <summary>With one line of text.</summary>
    Text,

    /// <summary>With one of the question's choices.</summary>
    Choice,

    /// <summary>By ticking a box, which gives the answer "✓".</summary>
    Checkbox,
}
