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

    /// <summary>The entries that have used up the balance of a pass.</summary>
    /// <remarks>
    /// A replacement and a late entry are reported to webhooks before the passages have moved, and the receiver reads
    /// the balance only then.
    /// </remarks>
    public int EntriesUsed =>
        State.GetVisit(Zone.MainId).Entries + History.CountUnmovedEntries(Certificate.Id, Zone.MainId);

    /// <summary>The attendee's first check-in in any zone, or null if they never checked in.</summary>
    public FirstScan? FirstEntry => History.GetEntries(Certificate.Id).MinBy(entry => entry.Scan.Time)?.Scan;

    /// <summary>Returns one of <see cref="PresenceStates"/>, or null if the attendee has not entered.</summary>
    /// <param name="zoneId">A zone, or null for the one in which the attendee is most likely to be.</param>
    public string? GetPresence(EntryRules rules, DateTimeOffset now, string? zoneId = null)
    {
        if (zoneId is null && State.HasLeftGroup(rules))
        {
            return PresenceStates.CheckedOut;
        }

        var states = State
            .Zones.Where(visit => zoneId is null || visit.Zone == zoneId)
            .Select(visit => visit.GetPresenceAt(now))
            .ToList();
        return Array.Find(s_presencePrecedence, states.Contains);
    }

    /// <inheritdoc cref="PresenceStates.Refine"/>
    public string GetShownStatus(EntryRules rules, DateTimeOffset now, string? zoneId = null) =>
        PresenceStates.Refine(GetStatus(rules, now, zoneId), GetPresence(rules, now, zoneId));

    /// <summary>Returns one of <see cref="AttendeeStatuses"/>.</summary>
    /// <param name="zoneId">The zone to which the status refers, or null for any zone.</param>
    public string GetStatus(EntryRules rules, DateTimeOffset now, string? zoneId = null)
    {
        if (GetPresence(rules, now, zoneId) is PresenceStates.Present)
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
