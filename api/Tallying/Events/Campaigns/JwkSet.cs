namespace Actors.Api.Tallying.Events;

/// <summary>A campaign's public signing keys, oldest first, as a JWK set (RFC 7517).</summary>
internal sealed record JwkSet(IReadOnlyList<Jwk> Keys)
{
    public const string MediaType = "application/jwk-set+json";

    public static JwkSet From(ImmutableArray<SigningKeyInfo> keys) =>
        new([.. keys.Select(static key => new Jwk("EC", "P-256", "ES256", "sig", key.KeyId, key.X, key.Y))]);
}

/// <summary>A public key (RFC 7517).</summary>
/// <param name="Kid">The key's ID, as in the header of the certificates that it has signed.</param>
internal sealed record Jwk(string Kty, string Crv, string Alg, string Use, string Kid, string X, string Y);
