namespace Actors.Tallying;

/// <summary>A silo's cache of entry rules.</summary>
[Alias("actors.tallying.entry-rules-observer")]
public interface IEntryRulesObserver : IGrainObserver
{
    /// <summary>Replaces the cached rules of a campaign, unless the cache has a newer revision.</summary>
    [Alias("changed"), Idempotent]
    Task OnChangedAsync(string campaign, EntryRulesHistory rules);
}
