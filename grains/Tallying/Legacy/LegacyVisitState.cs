namespace Actors.Tallying;

/// <summary>The check-in state of version 0.1.0, stored as JSON in the column <c>visit</c> of the scan log.</summary>
/// <remarks>
/// New rows still store <see cref="First"/> and <see cref="Revoked"/> for the main zone. During a rolling upgrade, a
/// certificate's grain can move back to an older silo, which would otherwise admit the attendee a second time.
/// </remarks>
/// <param name="First">The entry that started the current visit, or null if the attendee is not inside.</param>
/// <param name="Closed">The most recent visits that ended with a check-out.</param>
internal sealed record LegacyVisitState(
    FirstScan? First,
    bool Revoked,
    Guid? OpenedBy = null,
    List<LegacyVisitState.Displacement>? Displacements = null,
    List<LegacyVisitState.ClosedVisit>? Closed = null,
    List<LegacyVisitState.UndoResult>? Undone = null
)
{
    public static LegacyVisitState From(AdmissionState state)
    {
        var main = state.GetVisit(Zone.MainId);
        return new LegacyVisitState(main.EndsWithEntry ? main.GetFirstScan() : null, state.Revoked);
    }

    internal sealed record Displacement(Guid Winner, FirstScan Displaced);

    internal sealed record ClosedVisit(Guid OpenedBy, FirstScan First, Guid ClosedBy, DateTimeOffset ClosedAt);

    internal sealed record UndoResult(Guid EventId, ScanOutcome Outcome);
}
