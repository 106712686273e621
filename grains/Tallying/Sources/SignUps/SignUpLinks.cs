namespace Actors.Tallying.Sources;

/// <summary>The paths of sign-up. One secret link serves a sign-up in all its states, and is never stored.</summary>
/// <remarks>
/// A link leads to all tickets of its address, so it must end when one of them is replaced. It names its
/// <see cref="SignUpStore.GetLinkGenerationAsync">generation</see>, which is empty until the first replacement.
/// </remarks>
public static class SignUpLinks
{
    private const int IdLength = 32;

    public static string GetPath(string campaign, CertificateSecret secret, Guid id, string generation = "") =>
        $"{SignUpPageRules.GetPagePath(campaign)}/sign-ups/{GetToken(secret, id, generation)}";

    /// <summary>Returns the ID of the sign-up and the generation, or null if the token is not authentic.</summary>
    public static (Guid Id, string Generation)? Resolve(CertificateSecret secret, string token)
    {
        var generationLength = token.Length - GetToken(secret, Guid.Empty, "").Length;
        if (generationLength < 0 || !Guid.TryParseExact(token.AsSpan(0, IdLength), "N", out var id))
        {
            return null;
        }

        var generation = token.Substring(IdLength, generationLength);
        return SecretText.AreEqual(token, GetToken(secret, id, generation)) ? (id, generation) : null;
    }

    private static string GetToken(CertificateSecret secret, Guid id, string generation) =>
        $"{id:N}{generation}{secret.HashForSignUp($"link:{id:N}{generation}")}";
}
