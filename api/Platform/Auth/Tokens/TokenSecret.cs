using System.Buffers.Text;

namespace Actors.Api.Auth;

/// <summary>Generates and hashes token secrets. A secret has 256 random bits, so an unsalted hash is enough.</summary>
internal static class TokenSecret
{
    public const int MaxLength = 512;

    public static string Create() => "act_" + Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(32));

    public static string CreateId() => Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(9));

    public static ImmutableArray<byte> Hash(string secret) => [.. SHA256.HashData(Encoding.UTF8.GetBytes(secret))];

    public static bool HashesEqual(ImmutableArray<byte> a, ImmutableArray<byte> b) =>
        CryptographicOperations.FixedTimeEquals(a.AsSpan(), b.AsSpan());
}
