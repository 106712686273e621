namespace Actors.Api.Notifications;

/// <summary>The scopes and roles of the Notifications module.</summary>
internal static class PushScopes
{
    public const string User = "push.user";
    public const string Send = "push.send";
    public const string Manage = "push.manage";

    public static ModuleAccess Access { get; } =
        new()
        {
            Scopes = [User, Send, Manage],
            Roles = [new("notifications", Translatable("Sends notifications"), Send, Manage, Scopes.ConsoleRead)],
        };
}
