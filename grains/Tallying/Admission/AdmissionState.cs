using System.Text.Json.Serialization;

namespace Actors.Tallying.Admission;

/// <summary>
/// A certificate's check-in state, stored as JSON with each of its log rows. Its size does not depend on the number of
/// scans.
/// </summary>
/// <param name="Zones">
/// The zones with at least one passage, ordered by ID. They depend only on the set of the certificate's events.
/// </param>
/// <param name="HasEarlyUndo">
/// Whether an undo has ever arrived before its target. Only then must a new passage be checked for an undo.
/// </param>
/// <param name="Revoked">
/// Whether a log row was written for the certificate's revocation. If a duplicate activation of the grain then tries to
/// admit the certificate, its write conflicts with that row.
/// </param>
/// <param name="EntryReaderUndos">When entry-only readers last undid scans of the certificate, or null.</param>
/// <param name="HasAmendments">Whether an entry was ever amended. Only then must amendments be read.</param>
public sealed record AdmissionState(
    ImmutableArray<ZoneVisit> Zones,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool HasEarlyUndo = false,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool Revoked = false,
    DateTimeOffset[]? EntryReaderUndos = null,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)] bool HasAmendments = false
)
{
    public static AdmissionState Empty { get; } = new([]);

    public ZoneVisit GetVisit(string zone) => Zones.FirstOrDefault(visit => visit.Zone == zone) ?? new ZoneVisit(zone);

    /// <summary>
    /// Returns whether, since the last entry to any zone, the attendee has checked out of the main zone or of the head
    /// count that made that entry. Only an event with head counts has a group.
    /// </summary>
    public bool HasLeftGroup(EntryRules rules)
    {
        var last = Zones.Where(visit => visit.LastEntry is not null).MaxBy(visit => visit.LastEntry!.Time);
        if (last is null || !rules.Zones.Any(zone => zone.HeadCount))
        {
            return false;
        }

        var hasLeftStop = !last.EndsWithEntry && rules.FindZone(last.Zone) is { HeadCount: true };
        return hasLeftStop || GetVisit(Zone.MainId).LastExit?.Time > last.LastEntry!.Time;
    }

    internal AdmissionState WithVisit(ZoneVisit visit)
    {
        var zones = Zones.RemoveAll(other => other.Zone == visit.Zone);
        if (visit.Last is not null)
        {
            zones = zones.Add(visit).Sort((first, second) => string.CompareOrdinal(first.Zone, second.Zone));
        }

        return this with
        {
            Zones = zones,
        };
    }
}
