namespace Actors.Notifications;

/// <summary>Response statistics for one combination of push service, hour and HTTP status.</summary>
/// <param name="Service">The origin of the push service.</param>
/// <param name="Hour">The start of the hour.</param>
/// <param name="Status">The HTTP status, or 0 for requests without a response.</param>
/// <param name="Took">The sum of the response times.</param>
/// <param name="Longest">The longest response time.</param>
[GenerateSerializer, Immutable, Alias("actors.notifications.push-answers")]
public sealed record PushResponseStats(
    string Service,
    DateTimeOffset Hour,
    int Status,
    long Count,
    TimeSpan Took,
    TimeSpan Longest
);
