using System.Collections.Concurrent;

namespace Actors.Tallying.Ticketing;

/// <summary>Computes HMAC-SHA-256 with one key, on any number of threads.</summary>
/// <remarks>Setting up a context costs several times as much as hashing a short text, so contexts are reused.</remarks>
internal sealed class KeyedHasher(ImmutableArray<byte> key)
{
    private readonly ConcurrentStack<IncrementalHash> _idle = new();

    /// <summary>Hashes the concatenation of texts.</summary>
    public byte[] Hash(IEnumerable<string> parts)
    {
        using var context = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, key.AsSpan());
        foreach (var part in parts)
        {
            context.AppendData(Encoding.UTF8.GetBytes(part));
        }

        return context.GetHashAndReset();
    }

    public byte[] Hash(string text)
    {
        var context = _idle.TryPop(out var idle)
            ? idle
            : IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, key.AsSpan());
        context.AppendData(Encoding.UTF8.GetBytes(text));
        var hash = context.GetHashAndReset();
        _idle.Push(context);
        return hash;
    }
}
