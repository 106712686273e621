namespace Actors.Api.Tallying.Sources;

/// <summary>The state of a campaign's connection to a shop. It contains no secrets.</summary>
/// <param name="Event">The shop's event as it was when it was connected.</param>
/// <param name="SyncedAt">When the orders were last up to date.</param>
/// <param name="Error">Why the latest attempt failed, or null.</param>
/// <param name="OrdersRead">The progress while loading, out of <paramref name="Orders"/>.</param>
/// <param name="AddedTickets">The tickets that the connection created, which a disconnection can delete.</param>
/// <param name="WaitingScans">The scans and undos that have not been sent yet.</param>
/// <param name="ScanProblems">The scans and undos that the shop has not accepted.</param>
/// <param name="OrderProblems">The orders that were skipped, or applied only in part.</param>
public sealed record ShopView(
    ShopStage Stage,
    string? Url,
    string? Organiser,
    string? DeviceName,
    ShopEvent? Event,
    ShopListView? List,
    DateTimeOffset? SyncedAt,
    ShopNotice? Error,
    DateTimeOffset? RetryAt,
    IReadOnlyList<ShopNotice> Warnings,
    int OrdersRead,
    int Orders,
    int Tickets,
    int AddedTickets,
    int WaitingScans,
    long ScanProblems,
    long OrderProblems
);
