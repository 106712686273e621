using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>
/// A message to send. Set exactly one of <c>user</c>, <c>users</c>, <c>group</c>, <c>topicId</c> and <c>everyone</c>.
/// </summary>
/// <param name="Origin">The sender's name, such as <c>library</c>. Users can mute a sender by this name.</param>
/// <param name="Summary">The title.</param>
/// <param name="Body">The text, or null.</param>
/// <param name="Id">The message id, which makes the request idempotent. If null, an id is generated.</param>
/// <param name="User">The id of a single recipient.</param>
/// <param name="Users">The ids of up to 100,000 recipients.</param>
/// <param name="Group">The id of the recipient group. A message goes to the members that it has when it is sent.</param>
/// <param name="Url">The URL that a click opens.</param>
/// <param name="Icon">The URL of an icon.</param>
/// <param name="Image">The URL of a large image.</param>
/// <param name="Locale">The language of the texts.</param>
/// <param name="Actions">At most two buttons.</param>
/// <param name="Ttl">How long a push service may store the message, in seconds. Defaults to one day.</param>
/// <param name="Urgency"><c>very-low</c>, <c>low</c>, <c>normal</c> (the default) or <c>high</c>.</param>
/// <param name="Topic">A newer message with the same topic replaces this one if it is still undelivered.</param>
/// <param name="ValidFrom">When to send the message. If null, it is sent immediately.</param>
/// <param name="ValidTo">
/// When the message expires. After that it is neither delivered nor listed. A date includes that whole day.
/// </param>
/// <param name="TopicId">The public topic whose subscribers receive the message. Unrelated to <c>topic</c>.</param>
/// <param name="Everyone">Whether to address all public subscribers and all portal users.</param>
public sealed record NewNotification(
    [property:
        StringLength(64, MinimumLength = 1),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Origin,
    [property:
        StringLength(200, MinimumLength = 1),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Summary,
    [property:
        StringLength(2_000),
        RegularExpression(ValidationPatterns.Multiline, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Body = null,
    [property:
        StringLength(64, MinimumLength = 1),
        RegularExpression(ValidationPatterns.Id, ErrorMessage = ValidationPatterns.IdMessage)
    ]
        string? Id = null,
    [property:
        StringLength(128, MinimumLength = 1),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? User = null,
    [property: Length(1, 100_000)] IReadOnlyList<string>? Users = null,
    [property:
        StringLength(128, MinimumLength = 1),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Group = null,
    [property:
        StringLength(1_000),
        RegularExpression(ValidationPatterns.Link, ErrorMessage = ValidationPatterns.LinkMessage)
    ]
        string? Url = null,
    [property:
        StringLength(1_000),
        RegularExpression(ValidationPatterns.Link, ErrorMessage = ValidationPatterns.LinkMessage)
    ]
        string? Icon = null,
    [property:
        StringLength(1_000),
        RegularExpression(ValidationPatterns.Link, ErrorMessage = ValidationPatterns.LinkMessage)
    ]
        string? Image = null,
    [property:
        StringLength(35),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string? Locale = null,
    [property: MaxLength(2)] IReadOnlyList<NewNotificationAction>? Actions = null,
    [property: Range(0, 28 * 86_400)] int? Ttl = null,
    [property: AllowedValues(null, "very-low", "low", "normal", "high")] string? Urgency = null,
    [property:
        StringLength(32, MinimumLength = 1),
        RegularExpression(ValidationPatterns.Id, ErrorMessage = ValidationPatterns.IdMessage)
    ]
        string? Topic = null,
    [property: JsonConverter(typeof(TimeConverter))] DateTimeOffset? ValidFrom = null,
    [property: JsonConverter(typeof(EndTimeConverter))] DateTimeOffset? ValidTo = null,
    [property:
        StringLength(64, MinimumLength = 1),
        RegularExpression(ValidationPatterns.Id, ErrorMessage = ValidationPatterns.IdMessage)
    ]
        string? TopicId = null,
    bool Everyone = false
) : IValidatableObject
{
    private const int DefaultTtlSeconds = 86_400;

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (new object?[] { User, Users, Group, TopicId }.Count(given => given is not null) != (Everyone ? 0 : 1))
        {
            yield return Translatable("Specify exactly one of user, users, group, topicId and everyone.")
                .ToValidationResult(nameof(User));
        }

        if (Users?.All(Ids.IsValidUserOrGroupId) is false)
        {
            yield return Translatable("Ids must have 1 to 128 characters.").ToValidationResult(nameof(Users));
        }

        if (Actions?.Contains(null!) is true)
        {
            yield return Translatable("actions must not contain null.").ToValidationResult(nameof(Actions));
        }

        if (ValidTo <= ValidFrom || ValidTo <= validationContext.GetRequiredService<TimeProvider>().GetUtcNow())
        {
            yield return Translatable("validTo must be in the future and after validFrom.")
                .ToValidationResult(nameof(ValidTo));
        }
    }

    /// <summary>Creates a message that has no recipients yet.</summary>
    internal static NewNotification From(MessageText text) =>
        new(text.Origin, text.Summary, text.Body, Url: text.Link, Urgency: text.IsUrgent ? "high" : null);

    internal SendMessage ToCommand()
    {
        var content = new NotificationContent(
            Origin,
            Summary,
            Body ?? "",
            Url,
            Icon,
            Image,
            Locale,
            [.. (Actions ?? []).Select(action => new NotificationAction(action.Action, action.Title, action.Url))],
            Ttl ?? DefaultTtlSeconds,
            UrgencyNames.Parse(Urgency ?? "normal"),
            Topic,
            ValidFrom,
            ValidTo
        );
        ImmutableArray<string> users = [.. (Users ?? []).Distinct(StringComparer.Ordinal)];
        var request = JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                content,
                User,
                users,
                Group,
            }
        );

        // The audience is appended, so that the stored fingerprints of messages without one stay valid.
        var audience = Everyone ? SendMessage.Everyone : TopicId;
        byte[] hashed = [.. request, .. Encoding.UTF8.GetBytes(audience ?? "")];
        ImmutableArray<byte> fingerprint = [.. SHA256.HashData(hashed)];
        return new SendMessage(fingerprint, content, User, users, Group, audience);
    }
}

/// <summary>A button on a notification.</summary>
/// <param name="Action">
/// What the button does. <c>ack</c> marks the notification as read, and <c>forget</c> dismisses it. Any other value
/// opens <c>url</c>.
/// </param>
/// <param name="Url">The URL that a custom action opens, or null.</param>
public sealed record NewNotificationAction(
    [property:
        StringLength(32, MinimumLength = 1),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Action,
    [property:
        StringLength(60, MinimumLength = 1),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Title,
    [property:
        StringLength(1_000),
        RegularExpression(ValidationPatterns.Link, ErrorMessage = ValidationPatterns.LinkMessage)
    ]
        string? Url = null
);
