using System.Buffers.Text;

namespace Actors.Notifications;

/// <summary>Returns references to the notification grains. See <see cref="GrainKeys"/> for the key format.</summary>
public static class NotificationsGrainKeys
{
    /// <summary>Gets a notification recipient by the id that the API client assigned (1 to 128 characters).</summary>
    public static IUserGrain GetUserGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IUserGrain>("user:" + EncodePortalId(id));

    /// <summary>Gets a group of recipients by the id that the API client assigned (1 to 128 characters).</summary>
    public static IGroupGrain GetGroupGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IGroupGrain>("group:" + EncodePortalId(id));

    public static IMessageGrain GetMessageGrain(this IGrainFactory grains, string id) =>
        grains.GetGrainCached<IMessageGrain>("message:" + id);

    public static IPushQueueGrain GetPushQueueGrain(this IGrainFactory grains, PushQueueKey key) =>
        grains.GetGrainCached<IPushQueueGrain>(key.ToString());

    /// <summary>Gets the singleton grain that holds the statistics of Web Push deliveries.</summary>
    public static IPushStatisticsGrain GetPushStatisticsGrain(this IGrainFactory grains) =>
        grains.GetGrainCached<IPushStatisticsGrain>("push-statistics");

    /// <summary>
    /// Returns the id that the portal gave to a notification user or group. The grain's key holds it in Base64url.
    /// </summary>
    public static string GetPortalId(this IAddressable grain) =>
        Encoding.UTF8.GetString(Base64Url.DecodeFromChars(grain.GetId()));

    private static string EncodePortalId(string id) => Base64Url.EncodeToString(Encoding.UTF8.GetBytes(id));
}
