namespace Actors.Api.Tallying;

/// <summary>The editable settings of a reader.</summary>
/// <param name="Direction">One of entry (the default), exit or both.</param>
public sealed record ReaderSettings(
    [property:
        Required,
        StringLength(Texts.MaxNameLength),
        RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)
    ]
        string Name,
    [property: StringLength(100), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineMessage)]
        string? Gate = null,
    [property: RegularExpression("entry|exit|both")] string? Direction = null
);
