namespace Actors.Notifications;

/// <summary>Why a delivery expired before its time. The codes are stored, and shown in the API: never change them.</summary>
internal static class ExpiryReasons
{
    /// <summary>A newer notification with the same key or topic took its place.</summary>
    public const string Replaced = "replaced";

    /// <summary>The user muted its sender while it was waiting.</summary>
    public const string Muted = "muted";
}
