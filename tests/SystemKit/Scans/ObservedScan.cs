namespace Actors.SystemKit;

/// <summary>A response that a client received for a scan. A retried scan can have several responses.</summary>
/// <param name="Certificate">The scanned certificate.</param>
/// <param name="Event">The scan's event ID, which stays the same across retries.</param>
/// <param name="Outcome">The outcome as it appears in the JSON response, such as "first" or "duplicate".</param>
/// <param name="IsOnline">True for a live scan, false for an offline scan that was uploaded later.</param>
/// <param name="Answer">The answer, such as "admitted". Null for an undo, and in a campaign without zones.</param>
internal sealed record ObservedScan(Guid Certificate, Guid Event, string Outcome, bool IsOnline, string? Answer = null)
{
    /// <summary>The outcome that admits the attendee.</summary>
    public const string FirstOutcome = "first";

    /// <summary>The outcome that means the scan may not have been stored and must be retried.</summary>
    public const string UnconfirmedOutcome = "unconfirmed";
}
