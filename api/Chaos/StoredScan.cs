namespace Actors.Api.Chaos;

/// <summary>A scan as stored in the scan log.</summary>
/// <param name="Certificate">The scanned certificate.</param>
/// <param name="Event">The scan's event ID.</param>
/// <param name="Outcome">The outcome, or <see cref="ObservedScan.UnconfirmedOutcome"/> if it is undecided.</param>
internal sealed record StoredScan(Guid Certificate, Guid Event, string Outcome);
