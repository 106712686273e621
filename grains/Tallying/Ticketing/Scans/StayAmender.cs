namespace Actors.Tallying.Ticketing;

/// <summary>Keeps the ends of stays in line with the sessions and the rules, and clears stays.</summary>
/// <remarks>All certificate grains of a silo share one instance, so it holds no state.</remarks>
internal sealed class StayAmender(EventSessionStore sessions, ITallyLog tallyLog, PassageStore passages)
{
    /// <summary>Returns an admitted entry with the end that its stay has according to what is known now.</summary>
    /// <remarks>It reads only for a ticket for all dates, in an event with sessions and a nightly check-out.</remarks>
    public async ValueTask<Scan> UpdateEndAsync(EntryRules rules, CertificateInfo ticket, Scan entry)
    {
        entry = StayRules.EndOpenStay(rules, entry);
        if (!rules.Event.HasSessions || entry.Terms is not { Until: { } until, IsCleared: false })
        {
            return entry;
        }

        if (ticket.SessionId is null)
        {
            var atEntry = await sessions.ListValidAtAsync(ticket.Campaign, entry.Time, CancellationToken.None);
            var ended = StayRules.EndWithNight(rules, atEntry, entry);
            if (ended.Terms!.Until < until)
            {
                return ended;
            }
        }

        var running = ticket.SessionId is null
            ? await sessions.ListValidAtAsync(ticket.Campaign, until, CancellationToken.None)
            : [];
        return StayRules.FollowSessions(rules.GetZone(entry.ZoneId), ticket.GetCurrentTerms(), running, entry);
    }

    /// <summary>Returns the session of an entry if the ticket's validity no longer follows its times.</summary>
    /// <remarks>The ticket has then moved to another session, or can no longer be changed.</remarks>
    public static Guid? FindUnfollowedSession(CertificateInfo ticket, Scan entry)
    {
        if (entry.SessionId is { } id && id != Guid.Empty && id != ticket.SessionId)
        {
            return id;
        }

        return ticket.Revoked || ticket.Erased ? ticket.SessionId : null;
    }

    /// <summary>Returns the row that corrects the end of a zone's last stay, or null if that end is right.</summary>
    public async Task<TallyRow?> BuildUpdateAsync(
        StoredCertificate stored,
        EntryRules rules,
        string zone,
        DateTimeOffset now
    )
    {
        if (
            stored.State.GetVisit(zone) is not { EndsWithEntry: true, LastEntry: { IsCleared: false } last }
            || (last.Until is null ? !rules.GetZone(zone).CheckOut : !rules.Event.HasSessions)
            || await tallyLog.FindAsync(last.Id) is not { Scan.Terms: not null } original
        )
        {
            return null;
        }

        // Start from the entry's own terms, so that correcting a mistyped end of a session takes the extension back.
        var ticket = stored.Content!;
        var updated = await UpdateEndAsync(rules, ticket, original.Scan);
        if (FindUnfollowedSession(ticket, updated) is { } id)
        {
            var session = await sessions.FindAsync(ticket.Campaign, id, CancellationToken.None);
            var terms = SessionTickets.ApplyTo(ticket with { SessionId = id }, session).GetCurrentTerms();
            updated = session is null ? updated : StayRules.FollowSessions(rules.GetZone(zone), terms, [], updated);
        }

        return updated.Terms!.Until is null || updated.Terms.Until == last.Until
            ? null
            : await BuildRowAsync(stored, updated, now);
    }

    /// <summary>Returns the row that clears a zone's last stay, or null unless it is "not checked out".</summary>
    public async Task<TallyRow?> BuildClearanceAsync(StoredCertificate stored, string zone, DateTimeOffset now)
    {
        var visit = stored.State.GetVisit(zone);
        if (
            !visit.IsNotCheckedOutAt(now)
            || await tallyLog.FindAsync(visit.LastEntry!.Id) is not { Scan: { Terms: { } terms } entry }
        )
        {
            return null;
        }

        var cleared = terms with { Until = visit.LastEntry.Until, IsCleared = true };
        return await BuildRowAsync(stored, entry with { Terms = cleared }, now);
    }

    private async Task<TallyRow> BuildRowAsync(StoredCertificate stored, Scan amended, DateTimeOffset now)
    {
        // The latest amendment applies, whatever the silos' clocks say. Phones compare times in milliseconds.
        var earlier = await passages.ReadAmendmentsAsync([amended.EventId]);
        var time = earlier.Select(other => other.Time.AddMilliseconds(1)).Append(now).Max();
        var amendment = Scan.CreateForStaff(Guid.NewGuid(), amended.Campaign, TallyEventType.Amend, now) with
        {
            Time = time,
            RelatedEventId = amended.EventId,
            Zone = amended.ZoneId,
            Terms = amended.Terms,
        };
        var change = AdmissionLedger.Amend(stored.State, amendment);
        return new(stored.Content!.Id, stored.LastSequenceNumber + 1, amendment, ScanDecisions.None, change.State)
        {
            Counts = change.Counts,
        };
    }
}
