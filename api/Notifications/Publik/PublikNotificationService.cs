using System.Buffers.Text;

namespace Actors.Api.Notifications;

/// <summary>Sends Publik's notifications, each of which replaces the earlier one with the same ID.</summary>
internal sealed class PublikNotificationService(IGrainFactory grains, TokenStore tokens, StaffActions actions)
{
    private const int MaxConcurrentRecipients = 16;

    /// <summary>The length of a key before it is encoded as 32 characters, which is the limit for a topic.</summary>
    private const int KeyBytes = 24;

    /// <summary>Stores the notification for every recipient. If it fails, the whole request can be repeated.</summary>
    /// <param name="notification">A validated request.</param>
    /// <returns>The notification's ID, which is generated if the request has none.</returns>
    public Task<string> SendAsync(
        Caller caller,
        PublikNotification notification,
        CancellationToken cancellationToken
    ) => actions.RunRoutineAsync(caller, PushAudit.SendNotification, PushScopes.Send, about: "", async () =>
        {
            var id = notification.Id ?? Guid.NewGuid().ToString("n");
            var key = await GetReplacementKeyAsync(caller, id, cancellationToken);
            var content = notification.ToContent(key);
            await FanOut.RunAndCountAsync(
                notification.GetRecipients(),
                MaxConcurrentRecipients,
                user => grains.GetUserGrain(user).ReplaceNotificationAsync(key, content),
                cancellationToken
            );
            return id;
        });

    /// <summary>
    /// Qualifies an ID with its sender, because every Publik site numbers its forms from 1. The sender is the site
    /// rather than the API key where possible, so that replacing the key does not duplicate notifications.
    /// </summary>
    private async Task<string> GetReplacementKeyAsync(Caller caller, string id, CancellationToken cancellationToken)
    {
        var sender = await tokens.FindOrigAsync(caller.Id, cancellationToken) ?? $"token {caller.Id}";
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes($"{sender}\n{id}"));
        return Base64Url.EncodeToString(hash.AsSpan(0, KeyBytes));
    }
}
