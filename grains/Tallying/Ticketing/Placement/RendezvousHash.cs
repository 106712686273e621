namespace Actors.Tallying.Ticketing;

/// <summary>
/// Assigns a key to the silo with the highest hash of both. Every process gets the same result, and a key moves only
/// to a silo that joins or from one that leaves.
/// </summary>
internal static class RendezvousHash
{
    /// <param name="silos">At least one silo, in any order.</param>
    public static SiloAddress SelectSilo(string key, IEnumerable<SiloAddress> silos)
    {
        var keyHash = (ulong)StableHash.ComputeHash(key) << 32;
        return silos.MaxBy(silo => (Mix(keyHash | HashEndpoint(silo)), silo))!;
    }

    /// <summary>Ignores the generation, so that a restarted silo gets its own keys back and no others.</summary>
    private static uint HashEndpoint(SiloAddress silo) => StableHash.ComputeHash(silo.Endpoint.ToString());

    /// <summary>The finaliser of SplitMix64, in which every input bit affects every output bit.</summary>
    private static ulong Mix(ulong value)
    {
        value = unchecked((value ^ (value >> 30)) * 0xBF58476D1CE4E5B9);
        value = unchecked((value ^ (value >> 27)) * 0x94D049BB133111EB);
        return value ^ (value >> 31);
    }
}
