using System.Text.Json.Serialization;

namespace Actors.Api.Meetings;

/// <summary>The request body for creating a personal link.</summary>
/// <param name="Id">
/// An ID of your choice for the link. Repeating the request with the same ID creates no second link.
/// </param>
/// <param name="Name">The participant's display name.</param>
/// <param name="Email">The recipient of the invitation. Required if <c>invite</c> is true.</param>
/// <param name="User">The user of the notification service who gets reminders, changes and a cancellation.</param>
/// <param name="Role"><c>user</c> (the default) or <c>agent</c>. An agent joins as a moderator.</param>
/// <param name="Use"><c>multi</c> (the default) or <c>single</c> for a link that works only once.</param>
/// <param name="Locale">
/// The language code of the invitation and the reminder, such as <c>en</c>, <c>fr</c> or <c>de</c>. It must be a
/// language in which the meeting pages are available. Default: the organisation's default language.
/// </param>
/// <param name="NotBefore">When the link becomes valid.</param>
/// <param name="NotAfter">When the link expires.</param>
/// <param name="Invite">Whether to email an invitation.</param>
public sealed record CreateLinkRequest(
    [property:
        JsonConverter(typeof(TrimmingStringConverter)),
        Required,
        StringLength(250),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Id,
    [property:
        JsonConverter(typeof(TrimmingStringConverter)),
        Required,
        ShortenToFit,
        StringLength(250),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
    [property: JsonConverter(typeof(TrimmingStringConverter)), StringLength(250)] string? Email = null,
    [property:
        JsonConverter(typeof(TrimmingStringConverter)),
        StringLength(128),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? User = null,
    [property: AllowedValues(null, "user", "agent")] string? Role = null,
    [property: AllowedValues(null, "multi", "single")] string? Use = null,
    string? Locale = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? NotBefore = null,
    [property: JsonConverter(typeof(EndTimeConverter))] DateTimeOffset? NotAfter = null,
    bool? Invite = null
) : IValidatableObject
{
    public const int MaxBytes = 16 << 10;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        var email = NullIfEmpty(Email);
        var isEmailValid = email is null ? Invite is not true : MailAddresses.IsValid(email);
        if (!isEmailValid)
        {
            yield return Translatable(
                    "email must be a single email address, such as "
                        + "ada@example.org. It is required if invite is true."
                )
                .ToValidationResult(nameof(Email));
        }

        if (Locale is not null && Languages.Find(Locale)?.Code != Locale)
        {
            yield return Translatable("locale must be the code of an available language, such as en.")
                .ToValidationResult(nameof(Locale));
        }

        if (NotBefore > NotAfter)
        {
            yield return MeetingProblems.PeriodIsReversed.ToValidationResult(nameof(NotAfter));
        }
    }

    public LinkDefinition ToDefinition(Language defaultLanguage) =>
        new(
            Id,
            Role is "agent" ? MeetingRole.Agent : MeetingRole.User,
            Name,
            NullIfEmpty(Email),
            NullIfEmpty(User),
            Use is "single",
            NotBefore,
            NotAfter,
            Locale ?? defaultLanguage.Code
        );

    /// <summary>Treats an empty form field as missing.</summary>
    private static string? NullIfEmpty(string? text) => string.IsNullOrEmpty(text) ? null : text;
}
