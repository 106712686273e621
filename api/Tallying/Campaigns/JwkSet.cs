namespace Actors.Api.Tallying;

/// <summary>Formats public keys as JWKs (RFC 7517).</summary>
internal static class JwkSet
{
    /// <summary>Returns the value of a JWK set's <c>keys</c> property.</summary>
    public static IEnumerable<object> Create(ImmutableArray<SigningKeyInfo> keys) =>
        keys.Select(static key => new
        {
            Kty = "EC",
            Crv = "P-256",
            Alg = "ES256",
            Use = "sig",
            Kid = key.KeyId,
            key.X,
            key.Y,
        });
}
