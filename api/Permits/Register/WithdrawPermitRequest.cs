namespace Actors.Api.Permits;

/// <summary>The optional request body for withdrawing a permit.</summary>
/// <param name="Reason">Staff's note for the history. A repeated request keeps the first reason.</param>
/// <param name="NotifyHolder">Whether to email the holder. The email does not contain the reason.</param>
public sealed record WithdrawPermitRequest(
    [property:
        StringLength(HistoryEntry.MaxReasonLength),
        RegularExpression(ValidationPatterns.Multiline, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Reason = null,
    bool NotifyHolder = false
);
