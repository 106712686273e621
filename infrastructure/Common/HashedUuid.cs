namespace Actors;

/// <summary>Creates deterministic UUIDs (version 8, RFC 9562) from SHA-256 hashes.</summary>
public static class HashedUuid
{
    public static Guid Create(ReadOnlySpan<byte> bytes)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(bytes, hash);
        hash[6] = (byte)((hash[6] & 0x0F) | 0x80);
        hash[8] = (byte)((hash[8] & 0x3F) | 0x80);
        return new Guid(hash[..16], bigEndian: true);
    }
}
