using Actors.Privacy;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Reads one attendee and their scans, and undoes a scan.</summary>
internal sealed class AttendeeService(
    IGrainFactory grains,
    AttendanceStore store,
    EventSessionStore sessions,
    ActorNames names,
    RetentionPeriods retention,
    CampaignActions actions,
    TimeProvider time
)
{
    /// <summary>
    /// Returns the attendee who holds a certificate. If the certificate was replaced, the result has the attendee's
    /// current certificate.
    /// </summary>
    public async Task<Attendee> GetAttendeeAsync(
        Caller caller,
        string slug,
        string uuid,
        CancellationToken cancellationToken
    )
    {
        var access = await actions.AuthorizeAsync(caller, slug, Needs.Read);
        var person = await GetAttendeeOrThrowAsync(slug, uuid, cancellationToken);
        await access.RecordReadAsync(TallyAudit.ViewAttendee, $"{person.Certificate.Id}");
        return person;
    }

    public async Task<EventSession?> FindSessionAsync(
        Caller caller,
        CertificateInfo ticket,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, ticket.Campaign, Needs.Read);
        return await sessions.FindAsync(ticket.Campaign, ticket.SessionId, cancellationToken);
    }

    /// <summary>Returns the name of the reader that added a walk-in, or null for any other certificate.</summary>
    public async Task<string?> FindWalkInReaderNameAsync(
        Caller caller,
        string slug,
        Guid certificate,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Read);
        return await store.FindWalkInReaderNameAsync(slug, certificate, cancellationToken);
    }

    /// <summary>Returns whether the last ticket email to an attendee's current address failed.</summary>
    public async Task<bool> IsEmailUndeliveredAsync(
        Caller caller,
        Attendee attendee,
        CancellationToken cancellationToken
    )
    {
        await actions.AuthorizeAsync(caller, attendee.Certificate.Campaign, Needs.Read);
        return await store.IsEmailUndeliveredAsync(attendee.Certificate.Id, cancellationToken);
    }

    /// <summary>Lists an attendee's scans, newest first, whenever they were uploaded.</summary>
    public async Task<ListPage<ScanLine>> ListScansAsync(
        Caller caller,
        string slug,
        string uuid,
        ListQuery query,
        CancellationToken cancellationToken
    )
    {
        var person = await GetAttendeeAsync(caller, slug, uuid, cancellationToken);
        var period = await retention.GetScanLogPeriodAsync(cancellationToken);
        var transferred = await store.ListTransferredAsync(person.Certificate.Id, cancellationToken);
        var name = await names.ReadAsync(person.Rows.Select(row => row.Actor).OfType<Actor>(), cancellationToken);
        return person
            .Rows.Where(row => row.Scan.Campaign == slug && !IsBookkeeping(row, person.History))
            .Select(row => ToScanLine(row, person.History, period, transferred, name))
            .OrderBy(line => line.HappenedAt)
            .Reverse()
            .Page(query, line => $"{line.ReaderName} {line.Gate} {line.Actor?.Name}");
    }

    /// <summary>
    /// Undoes one of an attendee's entries or exits. If it was moved to a replacement certificate, undoes the copy.
    /// </summary>
    /// <returns>False if the scan was already undone.</returns>
    public Task<bool> UndoScanAsync(Caller caller, string slug, string uuid, string eventId) =>
        actions.RunAsync(caller, TallyAudit.UndoScan, slug, Needs.Write | Needs.LateCheck, eventId, async access =>
        {
            var history = (await GetAttendeeOrThrowAsync(slug, uuid, CancellationToken.None)).History;
            if (!Uuids.TryParse(eventId, out var id) || history.FindCurrentRow(id) is not { } target)
            {
                throw new ProblemException(TallyProblems.ScanUnknown);
            }

            if (history.IsUndone(target.Scan))
            {
                return false;
            }

            if (!CanUndo(target.Scan, history, await retention.GetScanLogPeriodAsync(CancellationToken.None)))
            {
                throw new ProblemException(TallyProblems.ScanNotUndoable);
            }

            await access.RequireAsync(Needs.Open);
            await grains.GetTicketReplacementGrain(target.Certificate).UndoAsync(Guid.NewGuid(), target.Scan);
            return true;
        });

    /// <summary>
    /// Returns whether a row only records a block or a stay's new end, or removes a passage that was moved to a replacement.
    /// </summary>
    private static bool IsBookkeeping(TallyRow row, AttendeeHistory history) =>
        row.Scan switch
        {
            { Type: TallyEventType.Undo, RelatedEventId: { } target } => history.IsMoved(target),
            { Type: TallyEventType.Revoked } => !row.IsRevocation,
            { Type: TallyEventType.Amend, Terms.IsCleared: false } => true,
            _ => false,
        };

    private static string GetListedType(Scan scan) =>
        scan switch
        {
            { Type: TallyEventType.Amend } => "cleared",
            _ when AttendeeHistory.IsCopy(scan) => "moved",
            _ => WireNames.Format(scan.Type),
        };

    private ScanLine ToScanLine(
        TallyRow row,
        AttendeeHistory history,
        TimeSpan retentionPeriod,
        ImmutableArray<Guid> transferred,
        Func<Actor, NamedActor> name
    )
    {
        var scan = row.Scan;
        var isCopy = AttendeeHistory.IsCopy(scan);
        return new ScanLine(
            scan.EventId,
            row.Certificate,
            scan.Time,
            scan.ReceivedAt,
            GetListedType(scan),
            row.Decision.Effect,
            isCopy ? "" : scan.ReaderName,
            scan.Gate,
            scan.Offline,
            history.IsUndone(scan),
            CanUndo(scan, history, retentionPeriod),
            scan.ZoneId,
            scan.Answer is { } answer ? WireNames.Format(answer) : null,
            scan.Override?.Select(refusal => WireNames.Format(refusal)).ToList(),
            row.IsRevocation && transferred.Contains(row.Certificate),
            isCopy || scan.ReaderId == Guid.Empty ? name(row.Actor ?? Actor.Unknown) : null
        );
    }

    /// <remarks>The certificate grain rejects the undo of a scan that retention may already have affected.</remarks>
    private bool CanUndo(Scan scan, AttendeeHistory history, TimeSpan retentionPeriod) =>
        history.IsLive(scan) && time.GetUtcNow() - scan.ReceivedAt < retentionPeriod;

    private async Task<Attendee> GetAttendeeOrThrowAsync(string slug, string uuid, CancellationToken cancellationToken)
    {
        if (Uuids.TryParse(uuid, out var id) && await store.FindAsync(slug, [id], cancellationToken) is [var person])
        {
            return person;
        }

        throw new ProblemException(TallyProblems.CertificateUnknown);
    }
}
