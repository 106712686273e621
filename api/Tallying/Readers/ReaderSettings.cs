namespace Actors.Api.Tallying;

/// <summary>The editable settings of a reader.</summary>
/// <param name="Direction"><c>entry</c> (the default), <c>exit</c> or <c>both</c>.</param>
public sealed record ReaderSettings(
    [property:
        Required,
        StringLength(TextRules.MaxNameLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
    [property:
        StringLength(100),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Gate = null,
    [property: RegularExpression("entry|exit|both")] string? Direction = null
);
