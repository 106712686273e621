namespace Actors.Tallying.Attendees;

/// <summary>A certificate, with the scan history from which its holder's attendance is derived.</summary>
/// <param name="Rows">The log rows of this certificate and of the certificates that it replaced, oldest first.</param>
public sealed record Attendee(CertificateInfo Certificate, IReadOnlyList<TallyRow> Rows)
{
    private static readonly string[] s_presencePrecedence =
    [
        PresenceStates.Present,
        PresenceStates.NotCheckedOut,
        PresenceStates.NoExitRecorded,
        PresenceStates.CheckedOut,
    ];

    public AttendeeHistory History { get; } = Rows.Count == 0 ? AttendeeHistory.Empty : new(Rows);

    /// <summary>The check-in state of the current certificate.</summary>
    public AdmissionState State => History.GetState(Certificate.Id);

    /// <summary>The attendee's first check-in in any zone, or null if they never checked in.</summary>
    public FirstScan? FirstEntry => History.GetEntries(Certificate.Id).MinBy(entry => entry.Scan.Time)?.Scan;

    /// <summary>Returns one of <see cref="PresenceStates"/>, or null if the attendee has not entered.</summary>
    /// <param name="zoneId">A zone, or null for the one in which the attendee is most likely to be.</param>
    public string? GetPresence(DateTimeOffset now, string? zoneId = null)
    {
        var states = State
            .Zones.Where(visit => zoneId is null || visit.Zone == zoneId)
            .Select(visit => visit.GetPresenceAt(now))
            .ToList();
        return Array.Find(s_presencePrecedence, states.Contains);
    }

    /// <inheritdoc cref="PresenceStates.Refine"/>
    public string GetShownStatus(DateTimeOffset now, string? zoneId = null) =>
        PresenceStates.Refine(GetStatus(now, zoneId), GetPresence(now, zoneId));

    /// <summary>Returns one of <see cref="AttendeeStatuses"/>.</summary>
    /// <param name="zoneId">The zone to which the status refers, or null for any zone.</param>
    public string GetStatus(DateTimeOffset now, string? zoneId = null)
    {
        if (State.Zones.Any(visit => (zoneId is null || visit.Zone == zoneId) && visit.IsInsideAt(now)))
        {
            return AttendeeStatuses.Inside;
        }

        if (Certificate.Revoked)
        {
            return AttendeeStatuses.Revoked;
        }

        var hasEntered = zoneId is null ? FirstEntry is not null : State.GetVisit(zoneId).Entries > 0;
        if (hasEntered)
        {
            return AttendeeStatuses.Left;
        }

        return Certificate.Blocked ? AttendeeStatuses.Blocked : AttendeeStatuses.Expected;
    }
}
