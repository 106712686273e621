namespace Actors.Tallying;

/// <summary>
/// A campaign's zones, ticket types, dates and time zone. The key is the campaign's slug. The caller checks that the
/// campaign exists.
/// </summary>
[Alias("actors.tallying.entry-rules-grain")]
public interface IEntryRulesGrain : IGrainWithStringKey
{
    /// <summary>Returns the rules with their recent versions.</summary>
    [Alias("get"), Idempotent, AlwaysInterleave]
    Task<EntryRulesHistory> GetAsync();

    /// <summary>Stores a new version that takes effect now. Returns after the silos have been notified.</summary>
    [Alias("change"), Idempotent]
    Task<ChangeEntryRulesOutcome> ChangeAsync(EntryRulesChange change);

    /// <summary>Stores a version with new dates and, as far as the command says, moved zones and types.</summary>
    [Alias("move"), Idempotent]
    Task<ChangeEntryRulesOutcome> MoveAsync(MoveEvent command);

    /// <summary>Subscribes a silo to changes for the next 30 seconds.</summary>
    /// <param name="knownRevision">The revision that the silo has cached, or null.</param>
    /// <returns>The rules, or null if the silo already has this revision.</returns>
    [Alias("watch"), Idempotent, AlwaysInterleave]
    Task<EntryRulesHistory?> WatchAsync(IEntryRulesObserver observer, long? knownRevision);

    /// <summary>Tells the silos that the campaign grain has closed the campaign.</summary>
    [Alias("close"), Idempotent]
    Task CloseAsync();

    /// <summary>Deletes the rules of a closed campaign.</summary>
    [Alias("delete"), Idempotent]
    Task DeleteAsync();
}
