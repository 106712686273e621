namespace Actors.Tallying;

/// <summary>
/// Carries out one stored bulk action, such as blocking the selected tickets or undoing an import. The key is the
/// campaign's slug and the action's ID.
/// </summary>
[Alias("actors.tallying.bulk-action")]
public interface IBulkActionGrain : IGrainWithStringKey
{
    /// <summary>Starts the action in the background. From then on, it finishes even after a crash.</summary>
    [Alias("start"), Idempotent]
    Task StartAsync();

    /// <summary>Returns the progress. The status is also done if the action has not been started.</summary>
    [Alias("progress"), Idempotent, AlwaysInterleave]
    Task<WorkProgress> GetProgressAsync();
}
