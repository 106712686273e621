namespace Actors.Tallying.Sources;

/// <summary>A row of <c>tally_shop_scan</c>.</summary>
/// <param name="Attempts">How many requests have failed in the current state.</param>
internal sealed record ShopScanRecord(
    Guid EventId,
    string TicketId,
    Guid Certificate,
    bool IsExit,
    DateTimeOffset Time,
    ShopScanState State = ShopScanState.ToSend,
    string? Device = null,
    DateTimeOffset? UndoneAt = null,
    int Attempts = 0,
    DateTimeOffset? RetryAt = null
)
{
    private const int RetryStepSeconds = 5;
    private const int MaxRetrySeconds = 300;

    public ShopScanRecord WithState(ShopScanState state) =>
        state == State ? this : this with { State = state, Attempts = 0, RetryAt = null };

    /// <summary>Schedules a retry: at first for the next round, and then with exponential backoff.</summary>
    public ShopScanRecord Defer(DateTimeOffset now)
    {
        var seconds = Math.Min(RetryStepSeconds * (Math.Pow(2, Attempts) - 1), MaxRetrySeconds);
        return this with { Attempts = Attempts + 1, RetryAt = now.AddSeconds(seconds) };
    }
}
