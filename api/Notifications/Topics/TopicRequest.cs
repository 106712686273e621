namespace Actors.Api.Notifications;

/// <summary>The name of a public topic, as citizens see it.</summary>
public sealed record TopicRequest(
    [property:
        Required,
        StringLength(TopicRequest.MaxNameLength),
        RegularExpression(ValidationPatterns.SingleLine, ErrorMessage = ValidationPatterns.ControlCharactersMessage)
    ]
        string Name
)
{
    internal const int MaxNameLength = 64;
}
