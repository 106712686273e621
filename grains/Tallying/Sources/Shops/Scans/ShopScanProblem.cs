namespace Actors.Tallying.Sources;

/// <summary>An entry or exit on which the shop and the campaign disagree.</summary>
/// <param name="OrderCode">The ticket's booking reference, or null if it has none or was erased.</param>
public sealed record ShopScanProblem(
    Guid EventId,
    Guid Certificate,
    string? OrderCode,
    bool IsExit,
    DateTimeOffset Time,
    ShopScanProblemKind Kind
);

/// <summary>Why the shop and the campaign disagree on a scan.</summary>
public enum ShopScanProblemKind
{
    /// <summary>The shop has refused it for good, usually because the ticket is cancelled.</summary>
    Refused,

    /// <summary>It is undone here, but the shop did not allow that. It is listed until staff delete it there.</summary>
    NotAnnulled,

    /// <summary>Sending or annulling it has failed several times, and is still being retried.</summary>
    Failing,
}
