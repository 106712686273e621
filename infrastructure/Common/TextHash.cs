namespace Actors;

/// <summary>Hashes text for IDs and fingerprints. The results are stored, so they must never change.</summary>
public static class TextHash
{
    /// <summary>Returns the first bytes of the SHA-256 hash of the UTF-8 text, in lowercase hexadecimal.</summary>
    public static string ToHex(string text, int bytes = SHA256.HashSizeInBytes) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, bytes);
}
