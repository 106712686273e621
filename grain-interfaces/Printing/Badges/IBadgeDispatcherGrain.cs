namespace Actors.Printing;

/// <summary>
/// Follows the scan log for check-ins at readers that are paired with a terminal, and queues their badges there.
/// </summary>
[Alias("actors.printing.badge-dispatcher")]
public interface IBadgeDispatcherGrain : IGrainWithStringKey
{
    /// <summary>Keeps the grain working for another minute, and makes it look for pending badges.</summary>
    [Alias("wake"), Idempotent]
    Task WakeAsync();
}
