namespace Actors.Tallying.Admission;

/// <summary>What one event changes for its certificate.</summary>
/// <param name="State">The state after the event.</param>
/// <param name="Counts">The change to the zone's counts, or null if the event adds or removes no passage.</param>
/// <param name="Conflicts">The conflicts that the event opens and closes, or null if there are none.</param>
/// <param name="Preceding">The state just before the time of the added or removed passage, or null if there is none.</param>
internal sealed record AdmissionChange(
    AdmissionState State,
    CountChange? Counts = null,
    ConflictChange? Conflicts = null,
    ZoneVisit? Preceding = null
);
