namespace Actors.Notifications;

/// <summary>Sends encrypted (RFC 8291) and VAPID-signed (RFC 8292) messages to push services (RFC 8030).</summary>
public interface IPushSender
{
    /// <summary>
    /// Sends a message with a timeout of 10 seconds. Push service and network errors are returned, not thrown.
    /// </summary>
    /// <param name="cancellationToken">Cancels the request. The service may already have accepted the message.</param>
    Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken);
}
