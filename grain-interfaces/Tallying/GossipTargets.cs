namespace Actors.Tallying;

/// <summary>
/// The grains to which a reader sends its scans, so that each other silo of the campaign gets them once.
/// </summary>
/// <param name="Readers">One reader on each other silo that has readers.</param>
/// <param name="IncludesDirectory">Whether the reader directory is on yet another silo.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.gossip-targets")]
public sealed record GossipTargets(ImmutableArray<Guid> Readers, bool IncludesDirectory)
{
    /// <summary>Whether the campaign is spread over several silos.</summary>
    public bool IsSplit => IncludesDirectory || !Readers.IsEmpty;
}
