namespace Actors.Notifications;

/// <summary>The result of a request to a push service.</summary>
/// <param name="Status">The HTTP status. Every success is reported as 201, and 0 means no response.</param>
/// <param name="RetryAfter">The delay that the service requested with a Retry-After header, or null.</param>
/// <param name="Detail">An error description that contains no endpoints or keys, or null.</param>
/// <param name="Reason">
/// The push service's own reason for a refusal, as one short line. Without a response, a code of
/// <see cref="Http.OutboundFailures"/>. Otherwise null.
/// </param>
public readonly record struct PushResponse(
    PushAnswerKind Kind,
    int Status,
    TimeSpan? RetryAfter = null,
    string? Detail = null,
    string? Reason = null
)
{
    /// <summary>Whether the service asks for fewer requests. Windows' push service uses 406 instead of 429.</summary>
    public bool IsThrottled => Status is 406 or 429;
}
