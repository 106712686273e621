namespace Actors.Tallying;

/// <summary>The grains to which a reader sends its scans, so that each silo of the campaign gets them once.</summary>
/// <param name="Readers">One reader on each other silo that has readers.</param>
/// <param name="IncludesDirectory">Whether the reader directory is on yet another silo.</param>
/// <param name="LocalReader">Another reader on the sender's own silo, or null if the sender must tell itself.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.gossip-targets")]
public sealed record GossipTargets(ImmutableArray<Guid> Readers, bool IncludesDirectory, Guid? LocalReader = null)
{
    /// <summary>Whether the campaign is spread over several silos.</summary>
    public bool IsSplit => IncludesDirectory || !Readers.IsEmpty;
}
