namespace Actors.Notifications;

/// <summary>The outcome of a request to a push service (RFC 8030, section 5).</summary>
public enum PushAnswerKind
{
    /// <summary>The service accepted the message: 201 or any other success status.</summary>
    Accepted = 0,

    /// <summary>The subscription has ended: 404, 410 or an endpoint that marks it as removed.</summary>
    Gone = 1,

    /// <summary>A transient failure: 406, 408, 425, 429, 5xx, a connection error or a timeout.</summary>
    Retry = 2,

    /// <summary>The service rejected the VAPID credentials: 401 or 403.</summary>
    Refused = 3,

    /// <summary>The message is invalid and must not be retried: 400, 413 or any other status.</summary>
    Wrong = 4,

    /// <summary>Actors did not send the request, because <see cref="PushEndpointRules"/> forbids the URL.</summary>
    Forbidden = 5,
}
