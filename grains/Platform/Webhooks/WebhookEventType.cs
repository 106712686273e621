namespace Actors.Webhooks;

/// <summary>An event type that a webhook can subscribe to. Modules register theirs as singletons.</summary>
/// <param name="Name">The type in the API and in the event's body, in the form <c>subject.what_happened</c>.</param>
/// <param name="Label">The name in the console, which lists the types in the order of their registration.</param>
public sealed record WebhookEventType(string Name, LocalizableText Label)
{
    /// <summary>Whether a subscription can be limited to campaigns. Only a feed applies a limit.</summary>
    public bool CanBeLimited { get; init; }
}
