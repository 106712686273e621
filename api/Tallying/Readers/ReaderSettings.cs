namespace Actors.Api.Tallying;

/// <summary>The editable settings of a reader.</summary>
/// <param name="Direction"><c>entry</c> (the default), <c>exit</c> or <c>both</c>.</param>
/// <param name="Zone">
/// The ID of an existing zone. If it is omitted, a new reader belongs to <c>main</c> and an existing one is not moved.
/// </param>
/// <param name="Supervisor">
/// Whether the reader may override refusals. If it is omitted, a new reader may not and an existing one is unchanged.
/// </param>
/// <param name="WalkIns">
/// Whether the reader may add walk-ins. If it is omitted, a new reader may not and an existing one is unchanged.
/// </param>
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
    [property: RegularExpression("entry|exit|both")] string? Direction = null,
    string? Zone = null,
    bool? Supervisor = null,
    bool? WalkIns = null
);
