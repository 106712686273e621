namespace Actors.Tallying;

/// <summary>The recent versions of a campaign's entry rules. A scan is judged by the version in force at its time.</summary>
/// <param name="Revision">The number of changes so far.</param>
/// <param name="Versions">At least one version, oldest first.</param>
/// <param name="HighestLimit">
/// The highest <see cref="EntryRules.GetHighestLimit"/> of any version, including those that have been dropped.
/// </param>
[GenerateSerializer, Immutable, Alias("actors.tallying.entry-rules-history")]
public sealed record EntryRulesHistory(long Revision, ImmutableArray<EntryRules> Versions, int HighestLimit)
{
    /// <summary>The revision of a closed campaign's rules. No other revision can replace it in a cache.</summary>
    public const long ClosedRevision = long.MaxValue;

    /// <summary>Whether the campaign accepts no writes, because it is being erased or has been.</summary>
    public bool IsClosed => Revision == ClosedRevision;

    public EntryRules GetCurrent() => Versions[^1];

    /// <summary>Returns the version in force at a time, or the oldest version if the time is before it.</summary>
    public EntryRules GetAt(DateTimeOffset time)
    {
        var index = Versions.Length - 1;
        while (index > 0 && Versions[index].From > time)
        {
            index--;
        }

        return Versions[index];
    }
}
