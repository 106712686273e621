namespace Actors.Tallying;

/// <summary>Moves an event together with what depends on its dates. The key is the campaign's slug.</summary>
[Alias("actors.tallying.event-move")]
public interface IEventMoveGrain : IGrainWithStringKey
{
    /// <summary>
    /// Changes the entry rules. Readers and certificates follow in the background, also after a crash. The command
    /// replaces one that is still running.
    /// </summary>
    [Alias("start"), Idempotent]
    Task<ChangeEntryRulesStatus> StartAsync(MoveEvent command);

    /// <summary>Changes only the entry rules, and emails a new date, time or place, also after a crash.</summary>
    [Alias("change-and-notify"), Idempotent]
    Task<ChangeEntryRulesOutcome> ChangeAndNotifyAsync(EntryRulesChange change);

    /// <summary>Returns the progress of the tickets. The status is done unless a move is unfinished.</summary>
    [Alias("progress"), Idempotent, AlwaysInterleave]
    Task<WorkProgress> GetProgressAsync();
}
