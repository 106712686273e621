namespace Actors.Webhooks;

/// <summary>An event type that a webhook can subscribe to. Modules register theirs as singletons of this type.</summary>
/// <param name="Name">The type in the API and in the event's body, in the form <c>subject.what_happened</c>.</param>
/// <param name="Label">The name in the console, which lists the types in the order of their registration.</param>
public abstract record WebhookEventType(string Name, LocalizableText Label)
{
    /// <summary>Whether a subscription can be limited to campaigns.</summary>
    public bool CanBeLimited { get; init; }

    /// <summary>The type of the body's <c>data</c>, which the OpenAPI document describes.</summary>
    public abstract Type DataType { get; }

    /// <summary>Whether its events hold only IDs, so that an erasure leaves them.</summary>
    public virtual bool HasOnlyIds => false;
}

/// <inheritdoc cref="WebhookEventType"/>
public sealed record WebhookEventType<TData>(string Name, LocalizableText Label) : WebhookEventType(Name, Label)
    where TData : notnull
{
    public override Type DataType => typeof(TData);

    /// <inheritdoc cref="WebhookEvent.Create"/>
    public WebhookEvent Create(string uniqueKey, DateTimeOffset time, TData data) =>
        WebhookEvent.Create(Name, uniqueKey, time, data);
}
