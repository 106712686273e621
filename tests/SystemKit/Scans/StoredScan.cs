namespace Actors.SystemKit;

/// <summary>An entry, exit, refusal or undo as stored in the scan log.</summary>
/// <param name="Certificate">The scanned certificate.</param>
/// <param name="Event">The scan's event ID.</param>
/// <param name="Outcome">The outcome, or <see cref="ObservedScan.UnconfirmedOutcome"/> if it is undecided.</param>
/// <param name="Answer">The answer, such as "admitted". Null for an undo.</param>
/// <param name="Time">The time of the scan, corrected for the error of the reader's clock.</param>
internal sealed record StoredScan(
    Guid Certificate,
    Guid Event,
    string Outcome,
    string? Answer = null,
    DateTimeOffset Time = default
);
