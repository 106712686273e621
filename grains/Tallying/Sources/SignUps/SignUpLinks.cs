namespace Actors.Tallying.Sources;

/// <summary>The paths of sign-up. One secret link serves a sign-up in all its states, and is never stored.</summary>
public static class SignUpLinks
{
    private const int IdLength = 32;

    public static string GetPath(string campaign, CertificateSecret secret, Guid id) =>
        $"{SignUpPageRules.GetPagePath(campaign)}/sign-ups/{GetToken(secret, id)}";

    public static string GetToken(CertificateSecret secret, Guid id) => $"{id:N}{secret.HashForSignUp($"link:{id:N}")}";

    /// <summary>Returns the ID of the sign-up, or null if the token is not authentic.</summary>
    public static Guid? Resolve(CertificateSecret secret, string token)
    {
        if (token.Length <= IdLength || !Guid.TryParseExact(token.AsSpan(0, IdLength), "N", out var id))
        {
            return null;
        }

        return SecretText.AreEqual(token, GetToken(secret, id)) ? id : null;
    }
}
