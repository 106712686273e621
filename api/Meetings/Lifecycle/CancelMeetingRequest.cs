namespace Actors.Api.Meetings;

/// <summary>The optional request body for cancelling a meeting.</summary>
/// <param name="Reason">One line that participants see in the cancellation email and on the meeting page.</param>
public sealed record CancelMeetingRequest(
    [property:
        StringLength(MeetingValues.MaxTextLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Reason = null
)
{
    public const int MaxBytes = 4 << 10;
}
