namespace Actors.Api.Auth;

/// <summary>
/// Recognises a browser that has signed in to an account before (OWASP's "device cookie"). The account's lockout does
/// not apply to it, so a stranger's wrong guesses cannot keep the owner out. The cookie grants no access.
/// </summary>
internal static class KnownBrowser
{
    public const string CookieName = "actors-browser";
    public static readonly TimeSpan CookieLifetime = TimeSpan.FromDays(90);

    /// <summary>Returns the cookie's value. The salted password hash is its key, so a new password voids it.</summary>
    public static string GetCookieValue(StaffAccount account)
    {
        var key = Encoding.UTF8.GetBytes(account.PasswordHash ?? "");
        return Convert.ToHexStringLower(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(account.Id)));
    }

    public static bool IsKnown(HttpRequest request, StaffAccount account) =>
        account.IsActive
        && request.Cookies[CookieName] is { } value
        && SecretText.AreEqual(value, GetCookieValue(account));
}
