namespace Actors.Notifications;

/// <summary>The outcome of <see cref="IMessageGrain.SendAsync"/>.</summary>
[GenerateSerializer, Alias("actors.notifications.send-status")]
public enum SendStatus
{
    /// <summary>The message was stored, by this call or by an earlier identical one.</summary>
    Accepted = 0,

    /// <summary>A message with different content or recipients already has this id.</summary>
    NotUnique = 1,
}
