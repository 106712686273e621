namespace Actors.Api.Limits;

/// <summary>
/// A category of secrets that callers could guess, such as PINs. A caller's failed guesses are counted per category.
/// </summary>
/// <param name="ExemptScopes">Tokens with one of these scopes are exempt from the limit.</param>
public sealed record GuessKind(string Name, params string[] ExemptScopes)
{
    public static readonly GuessKind Tokens = new("tokens");
    public static readonly GuessKind Passwords = new("passwords");

    /// <summary>The one-time links and the passkeys of staff accounts.</summary>
    public static readonly GuessKind AccountCredentials = new("account-credentials");

    /// <summary>The action under which the audit log records a wrong guess.</summary>
    public AuditAction Action { get; init; } = PlatformAudit.GuessWrong;
}
