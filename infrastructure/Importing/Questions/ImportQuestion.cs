namespace Actors.Importing;

/// <summary>Something about a file that the user decides, because a guess could admit or lose attendees.</summary>
/// <param name="Id">An ID that is the same for a later file with the same columns and values.</param>
/// <param name="Topic">The heading under which related questions are shown.</param>
/// <param name="Count">The number of rows that the answer affects.</param>
public sealed record ImportQuestion(
    string Id,
    LocalizableText Topic,
    LocalizableText Text,
    int Count,
    IReadOnlyList<ImportChoice> Choices
)
{
    public const string SheetId = "sheet";
    public const string HeaderLineId = "headerLine";

    private readonly bool? _holdsForNextFile;

    /// <summary>The likely answer, or null. It counts only if <see cref="ImportTable.AcceptsSuggestions"/>.</summary>
    public string? Suggestion { get; init; }

    /// <summary>The answer, or null while the question is open. A question with a safe default is never open.</summary>
    public string? Answer { get; init; }

    /// <summary>The number of the column that the question is about, or null.</summary>
    public int? Column { get; init; }

    /// <summary>Whether the answer is about a column or a named value, and not about particular rows.</summary>
    public bool HoldsForNextFile
    {
        get => _holdsForNextFile ?? Column is not null;
        init => _holdsForNextFile = value;
    }

    /// <summary>The cell value that the question is about, or null.</summary>
    public string? Value { get; init; }

    /// <summary>The query parameter that answers the question, up to the place of the answer.</summary>
    public string Parameter => Id is SheetId or HeaderLineId ? $"{Id}=" : $"answers={Id}:";

    /// <summary>Returns whether the question asks if the rows with some value in a column are valid.</summary>
    public bool IsAboutStatusIn(int column) => Id.StartsWith($"status-{column}-", StringComparison.Ordinal);
}
