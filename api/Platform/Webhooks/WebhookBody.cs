namespace Actors.Api.Webhooks;

/// <summary>The request body for creating or updating a webhook.</summary>
/// <param name="Name">A unique display name.</param>
/// <param name="Url">
/// The URL that events are posted to. It must be a public HTTPS URL, unless its host is listed in the
/// Webhooks:InternalHosts setting.
/// </param>
/// <param name="Email">The address to notify when the webhook is disabled after a day of failures.</param>
/// <param name="Campaigns">
/// The slugs of up to 50 campaigns to which the webhook is limited, or an empty list for all campaigns. A limited
/// webhook can have only tally.* events. An update can widen the limit but not narrow it, and keeps it if omitted.
/// </param>
public sealed record WebhookBody(
    [property:
        Required,
        StringLength(100),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name,
    [property:
        Required,
        StringLength(2_000),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Url,
    [property: Required, MaxLength(100)] IReadOnlyList<string> Events,
    [property:
        Required,
        StringLength(254),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Email,
    IReadOnlyList<string>? Campaigns = null
);
