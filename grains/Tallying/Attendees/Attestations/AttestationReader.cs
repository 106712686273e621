namespace Actors.Tallying.Attendees;

/// <summary>Derives an attestation from the scan log. Nothing is stored, so an undone scan counts at once.</summary>
public sealed class AttestationReader(
    SignUpPageStore signUpPages,
    AttendeeRecordStore records,
    AttendanceStore attendance,
    EventSessionStore sessions,
    TimeProvider time
)
{
    /// <summary>Returns the attestation of a certificate's holder, or why there is none, or neither.</summary>
    /// <remarks>
    /// After a transfer, each holder gets only their own days. A lost certificate gets none, because another person
    /// may have its link.
    /// </remarks>
    public async Task<(Attestation? Attestation, AttestationObstacle? Obstacle)> FindAsync(
        string campaign,
        Guid certificate,
        EntryRules rules,
        CancellationToken cancellationToken
    )
    {
        // Tickets that are opened at the door need no query.
        var now = time.GetUtcNow();
        var eventEnd = EventHours.GetEventWindow(rules)?.Until;
        if (
            (now < eventEnd && !rules.Event.HasSessions)
            || await signUpPages.FindEventAsync(campaign, cancellationToken)
                is not { Settings.AllowsCertificates: true }
        )
        {
            return default;
        }

        var chain = await records.ReadChainAsync(certificate, cancellationToken);
        if (
            chain is not [.., { Blocked: false } latest]
            || latest.Certificate != certificate
            || latest is { Revoked: true, IsTransferred: false }
        )
        {
            return default;
        }

        var session = await sessions.FindAsync(campaign, latest.SessionId, cancellationToken);
        if (now < (session?.End ?? eventEnd))
        {
            return default;
        }

        // The entries have been moved to the ticket's current certificate, even if that is another person's.
        if (await attendance.FindAsync(campaign, [certificate], cancellationToken) is not [var current])
        {
            return default;
        }

        var history = current.History;
        var own = chain.Select(ticket => ticket.Certificate).ToHashSet();
        var entries = history
            .GetEntries(current.Certificate.Id)
            .Where(entry => own.Contains(history.GetScannedCertificate(entry)))
            .ToList();
        var times = entries.ConvertAll(entry => entry.Scan.Time);
        var days = AttestationRules.GetDays(rules, times, now, session);
        if (days.IsEmpty)
        {
            return (null, entries.Count == 0 ? AttestationObstacle.NotCheckedIn : AttestationObstacle.DayNotOver);
        }

        if (latest.ToCertificate().ReadHolder().Name.Full is not { Length: > 0 } name)
        {
            // A transferred ticket can no longer be changed.
            return (null, latest.Revoked ? null : AttestationObstacle.Nameless);
        }

        // An attendee who was let in on another day, or was moved afterwards, did not attend this session.
        var attended = session is not null && times.Exists(session.GetValidity().Contains) ? session : null;
        return (new Attestation(name, days, EventDays.GetDate(now, rules.Event), attended), null);
    }
}
