using System.Text.Json.Serialization;

namespace Actors.Api.Notifications;

/// <summary>The delivery of a notification to one device.</summary>
/// <param name="State">
/// <c>pending</c>, <c>retrying</c>, <c>sent</c>, <c>failed</c>, <c>expired</c>, <c>gone</c> (the device was
/// unsubscribed, removed or switched off) or <c>read</c> (the user read the notification before it was sent).
/// </param>
/// <param name="Attempts">The number of delivery attempts.</param>
/// <param name="LastStatus">
/// The HTTP status of the last attempt. 0 if the push service did not respond, and null if there has been no attempt.
/// </param>
/// <param name="Shown">When the device confirmed that it displayed the notification, or null.</param>
/// <param name="Reason">
/// The push service's own reason for refusing the last attempt, in at most 200 characters. Omitted if there is none.
/// If there was no response, the code of the network failure, such as <c>tls</c> or <c>proxy_authentication</c>.
/// A delivery that expired early can have <c>replaced</c> or <c>muted</c>.
/// </param>
internal sealed record PushDeliveryResponse(
    string DeviceId,
    DeliveryState State,
    int Attempts,
    int? LastStatus,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? Shown,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Reason = null
)
{
    public static PushDeliveryResponse Create(DeliveryInfo delivery) =>
        new(
            delivery.Device,
            delivery.State,
            delivery.Attempts,
            delivery.LastStatus,
            delivery.LastAttempt,
            delivery.Shown,
            delivery.Reason
        );
}
