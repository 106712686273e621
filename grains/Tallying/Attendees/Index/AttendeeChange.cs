namespace Actors.Tallying.Attendees;

/// <summary>What <see cref="AttendanceWriter"/> must write for one attendee.</summary>
/// <param name="Attendee">The attendee. Its rows are loaded only for a rebuild.</param>
/// <param name="State">The newest check-in state of the attendee's current certificate.</param>
/// <param name="IsRebuild">
/// Whether the entries and conflicts replace all stored ones, instead of adding to them.
/// </param>
internal sealed record AttendeeChange(Attendee Attendee, AdmissionState State, bool IsRebuild)
{
    public List<AttendeeEntry> Entries { get; } = [];

    /// <summary>The event IDs of the entries to remove.</summary>
    public HashSet<Guid> UndoneEntries { get; } = [];

    /// <summary>The conflicts to add, by the event ID of their entry.</summary>
    public Dictionary<Guid, ConflictInfo> OpenConflicts { get; } = [];

    /// <summary>The event IDs of the conflicts to remove before <see cref="OpenConflicts"/> are added.</summary>
    public HashSet<Guid> ClosedConflicts { get; } = [];

    /// <summary>Whether a rebuild removes the attendee. Entries keep a nameless row, so that all counts agree.</summary>
    public bool IsRemoval => IsRebuild && Attendee.Certificate.Deleted && Entries.Count == 0;

    /// <summary>Derives everything from the attendee's whole history.</summary>
    public static AttendeeChange FromHistory(Attendee attendee)
    {
        if (attendee.Rows.Count == 0)
        {
            return new AttendeeChange(attendee, AdmissionState.Empty, IsRebuild: true);
        }

        var change = new AttendeeChange(attendee, attendee.State, IsRebuild: true);
        change.Entries.AddRange(attendee.History.GetEntries(attendee.Certificate.Id));
        foreach (var conflict in attendee.History.GetConflicts().Where(found => found.ResolvedAt is null))
        {
            change.OpenConflicts[conflict.Later.EventId] = conflict;
        }

        return change;
    }

    /// <summary>Adds up the effects that new log rows record. The cost does not depend on the earlier rows.</summary>
    /// <param name="rows">The new rows of the certificate, in log order.</param>
    public static AttendeeChange FromNewRows(
        CertificateInfo certificate,
        AdmissionState state,
        IEnumerable<TallyRow> rows
    )
    {
        var change = new AttendeeChange(new Attendee(certificate, []), state, IsRebuild: false);
        foreach (var row in rows)
        {
            change.ApplyEntry(row);
            change.ApplyConflicts(row);
        }

        change.Entries.RemoveAll(entry => change.UndoneEntries.Contains(entry.Scan.EventId));
        return change;
    }

    private void ApplyEntry(TallyRow row)
    {
        if (row is { Scan.Type: TallyEventType.Seen, Counts.Entries: > 0 })
        {
            Entries.Add(AttendeeEntry.From(row.Scan));
        }
        else if (row is { Scan: { Type: TallyEventType.Undo, RelatedEventId: { } undone }, Counts.Entries: < 0 })
        {
            UndoneEntries.Add(undone);
        }
    }

    private void ApplyConflicts(TallyRow row)
    {
        if (row is { Decision.Effect: ScanEffect.ConflictResolved, Scan.RelatedEventId: { } resolved })
        {
            CloseConflict(resolved);
        }

        if (row.Conflicts is not { } conflicts)
        {
            return;
        }

        foreach (var closed in conflicts.Closed)
        {
            CloseConflict(closed);
        }

        foreach (var opened in conflicts.Opened)
        {
            OpenConflicts[opened.Entry.EventId] = AttendeeHistory.ToConflictInfo(
                row.Certificate,
                opened,
                resolvedAt: null
            );
        }
    }

    private void CloseConflict(Guid eventId)
    {
        OpenConflicts.Remove(eventId);
        ClosedConflicts.Add(eventId);
    }
}
