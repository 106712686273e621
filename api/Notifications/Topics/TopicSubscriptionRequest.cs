namespace Actors.Api.Notifications;

/// <summary>A browser's push subscription and all the public topics that it wants.</summary>
/// <param name="TopicIds">At least one must exist. Topics that were removed are ignored.</param>
public sealed record TopicSubscriptionRequest(
    NewSubscription Subscription,
    [property: MaxLength(TopicStore.MaxTopics)] IReadOnlyList<string> TopicIds
);
