using System.Buffers.Text;

namespace Actors.Tallying;

/// <summary>
/// Hashes email addresses and ticket numbers for the search on a reader. Setting up the HMAC costs more than using it,
/// so one instance should hash many texts. It is not thread-safe.
/// </summary>
public sealed class LookupHasher(byte[] lookupKey) : IDisposable
{
    private const int HashBytes = 6;

    private readonly IncrementalHash _hmac = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, lookupKey);

    /// <summary>
    /// Hashes a text to 8 characters. Surrounding white space, case, and the leading zeros of a number are ignored.
    /// </summary>
    public string Hash(string text)
    {
        var canonical = text.Trim().ToLowerInvariant();
        if (canonical.Length > 0 && !canonical.AsSpan().ContainsAnyExceptInRange('0', '9'))
        {
            canonical = canonical.TrimStart('0').PadLeft(1, '0');
        }

        Span<byte> hash = stackalloc byte[HMACSHA256.HashSizeInBytes];
        _hmac.AppendData(Encoding.UTF8.GetBytes($"lookup:{canonical}"));
        _hmac.GetHashAndReset(hash);
        return Base64Url.EncodeToString(hash[..HashBytes]);
    }

    public void Dispose() => _hmac.Dispose();
}
