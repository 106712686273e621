namespace Actors.Privacy;

/// <summary>Identifies an erased record without keeping its ID, which may be personal.</summary>
public static class ErasureFingerprint
{
    /// <summary>Returns the SHA-256 hash of <c>kind:id</c> in lower-case hexadecimal.</summary>
    public static string Compute(string kind, string id) => TextHash.ToHex($"{kind}:{id}");
}
