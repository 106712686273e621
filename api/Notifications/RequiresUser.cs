namespace Actors.Api.Notifications;

/// <summary>Endpoint metadata: the caller needs a user token, which identifies a notification recipient.</summary>
/// <param name="AllowsDeviceToken">
/// Whether a device token, which identifies one of the recipient's browsers, is also accepted.
/// </param>
internal sealed record RequiresUser(bool AllowsDeviceToken = false)
    : RequiresModuleToken(UserTokenAuthentication.Scheme);
