namespace Actors.Api.Auth;

/// <summary>The scopes of the Notifications module.</summary>
internal static class PushScopes
{
    public const string User = "push.user";
    public const string Send = "push.send";
    public const string Manage = "push.manage";
}
