using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>The request body for moving a meeting.</summary>
/// <param name="Start">The new start. It is required, unless the request has only a new subject.</param>
/// <param name="Duration">The new duration in minutes. If omitted, it stays as it is.</param>
/// <param name="Place">The new place, or an empty string to remove it. If omitted, it stays as it is.</param>
/// <param name="NotBefore">When the links start to work. If omitted, it shifts along with the start.</param>
/// <param name="NotAfter">When the links expire. If omitted, it shifts along with the start.</param>
/// <param name="Name">The new subject. If omitted, it stays as it is.</param>
/// <param name="Prepare">The new list of what participants should have ready. If omitted, it stays as it is.</param>
/// <param name="WaitForAgent">Whether users must wait for an agent. If omitted, it stays as it is.</param>
/// <param name="AllowRecording">Whether agents can record. It cannot change while the conference is running.</param>
/// <param name="Reason">Staff's note for the history. Participants do not see it.</param>
public sealed record RescheduleRequest(
    [property: JsonConverter(typeof(AppointmentTimeConverter))] DateTimeOffset? Start = null,
    [property: Display(Name = "duration"), Range(1, 99_999)] int? Duration = null,
    [property:
        Display(Name = "place"),
        KeepEmptyText,
        ShortenToFit,
        StringLength(250),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Place = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotBefore = null,
    [property: JsonConverter(typeof(EndTimeConverter))] DateTimeOffset? NotAfter = null,
    [property:
        Display(Name = "name"),
        ShortenToFit,
        StringLength(MeetingValues.MaxTextLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Name = null,
    IReadOnlyList<string>? Prepare = null,
    bool? WaitForAgent = null,
    bool? AllowRecording = null,
    [property:
        Display(Name = "reason"),
        ShortenToFit,
        StringLength(HistoryEntry.MaxReasonLength),
        RegularExpression(ValidationPatterns.Multiline, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Reason = null
) : IValidatableObject
{
    public const int MaxBytes = 16 << 10;

    internal static LocalizableText MissingStart =>
        Translatable("start must be the new date and time, such as 2027-07-01T10:00:00+02:00.");

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        var correctsOnlySubject = Name is not null && this == new RescheduleRequest(Name: Name);
        if (!correctsOnlySubject && Start is not { Year: <= MeetingPlan.MaxYear })
        {
            yield return MissingStart.ToValidationResult(nameof(Start));
        }

        foreach (var error in MeetingValues.ValidateName(Name).Concat(MeetingValues.ValidateItemsToPrepare(Prepare)))
        {
            yield return error;
        }
    }

    public RescheduleMeeting ToCommand() =>
        new(
            Start,
            Duration,
            Place?.Trim(),
            NotBefore,
            NotAfter,
            Name?.Trim(),
            Prepare?.ToImmutableArray(),
            WaitForAgent,
            AllowRecording,
            MeetingValues.NullIfBlank(Reason)?.Trim()
        );
}
