namespace Actors.Notifications;

/// <summary>A delivery to one device that Actors has given up.</summary>
/// <param name="Message">The message's ID. Null for a push that Actors wrote about a meeting or a print.</param>
/// <param name="User">The portal's ID of the recipient.</param>
/// <param name="Device">The device's ID.</param>
/// <param name="State"><c>failed</c>, <c>expired</c> or <c>gone</c>.</param>
public sealed record FailedDelivery(string? Message, string User, string Device, string State);
