namespace Actors.Api.Notifications;

/// <summary>The secrets of the Notifications module that callers could guess.</summary>
internal static class PushGuesses
{
    public static readonly GuessKind UserTokens = new("user-tokens", PushScopes.User);
}
