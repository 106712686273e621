namespace Actors.Meetings;

/// <summary>Interprets the <c>messageKey</c> of a response whose return code is <c>FAILED</c>.</summary>
internal static class BbbRefusals
{
    /// <summary>The server does not offer the call.</summary>
    public const string UnsupportedRequestKey = "unsupportedRequest";

    /// <summary>Returns whether the request or the settings are at fault, so that a retry cannot succeed.</summary>
    /// <remarks>
    /// Load balancers report outages with keys of their own, such as Scalelite's <c>internalError</c>. An unknown key
    /// therefore counts as temporary: a needless retry costs less than a lost appointment.
    /// </remarks>
    public static bool IsPermanent(string key) =>
        key
            is BbbResponse.ChecksumErrorKey
                or BbbResponse.RedirectedKey
                or BbbResponse.RequestTooLongKey
                or "idNotUnique"
                or "validationError"
                or "sizeError"
        || key.StartsWith("missingParam", StringComparison.Ordinal)
        || key.StartsWith("invalid", StringComparison.Ordinal)
        || key.StartsWith("unsupported", StringComparison.Ordinal);

    public static bool IsUnknownConference(string key) => key is "notFound" or "invalidMeetingIdentifier";
}
