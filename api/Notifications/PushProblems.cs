namespace Actors.Api.Notifications;

/// <summary>The problem responses of the notification endpoints.</summary>
internal static class PushProblems
{
    public static readonly Problem UserTokenNeeded = new(
        "user_token_needed",
        401,
        Translatable("A user token is required.")
    );
    public static readonly Problem UserTokenExpired = new(
        "user_token_expired",
        401,
        Translatable("The user token has expired. Request a new one from the portal.")
    );
    public static readonly Problem DeviceTokenNotAllowed = new(
        "device_token_only",
        403,
        Translatable("A device token cannot be used for this request. Use a user token.")
    );

    /// <summary>
    /// The status is not 401, because a service worker would then forget its device. It keeps the device after a 403,
    /// and the portal's page fetches a new token the next time it loads.
    /// </summary>
    public static readonly Problem DeviceTokenOutdated = new(
        "device_token_outdated",
        403,
        Translatable("The key of this device token was replaced. Subscribe again with a user token.")
    );
    public static readonly Problem DeviceUnknown = new(
        "device_unknown",
        404,
        Translatable("The user has no such device.")
    );
    public static readonly Problem NotificationUnknown = new(
        "notification_unknown",
        404,
        Translatable("There is no such notification.")
    );
    public static readonly Problem DeviceOff = new(
        "device_off",
        409,
        Translatable("Notifications are turned off for this device.")
    );
    public static readonly Problem EndpointTaken = new(
        "endpoint_taken",
        409,
        Translatable("This endpoint is registered to another user with a different auth secret.")
    );
    public static readonly Problem MessageIdInUse = new(
        "not_unique",
        409,
        Translatable("This id belongs to another notification.")
    );
    public static readonly Problem DeviceExpired = new(
        "device_expired",
        410,
        Translatable("This device is no longer subscribed and has been removed.")
    );
    public static readonly Problem TooManyTestNotifications = new(
        "too_often",
        429,
        Translatable("At most five tests per minute are allowed.")
    );

    public static readonly Problem NotificationFinished = new(
        "notification_finished",
        409,
        Translatable("This message is already finished, so there is nothing to stop.")
    );

    public static readonly Problem NotificationNotScheduled = new(
        "notification_not_scheduled",
        409,
        Translatable("Nothing was changed, because this message has already been sent or stopped.")
    );

    public static readonly Problem TopicUnknown = new("topic_unknown", 404, Translatable("There is no such topic."));

    public static readonly Problem TopicNameTaken = new(
        "topic_name_taken",
        409,
        Translatable("A topic with this name already exists.")
    );

    public static readonly Problem TooManyTopics = new(
        "too_many_topics",
        409,
        Translatable("There are too many topics. Remove one first.")
    );

    public static readonly Problem SubscriptionUnknown = new(
        "subscription_unknown",
        404,
        Translatable("This device is not subscribed.")
    );

    public static readonly Problem TooManySubscribers = new(
        "too_many_subscribers",
        409,
        Translatable("No more devices can subscribe at the moment.")
    );

    public static IResult ToResult(NotificationStatus status, Problem unknown) =>
        status switch
        {
            NotificationStatus.Done => Results.NoContent(),
            NotificationStatus.Off => DeviceOff.ToResult(),
            NotificationStatus.TooOften => TooManyTestNotifications.ToResult(),
            _ => unknown.ToResult(),
        };
}
