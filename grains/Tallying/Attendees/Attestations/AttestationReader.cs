namespace Actors.Tallying.Attendees;

/// <summary>Derives an attestation from the register. Nothing is stored, so an undone scan counts at once.</summary>
public sealed class AttestationReader(
    SignUpPageStore signUpPages,
    AttendeeRecordStore records,
    RegisterReader registers,
    EventSessionStore sessions,
    ArrivalStore arrivals,
    TimeProvider time
)
{
    /// <summary>Returns the attestation of a certificate's holder, or why there is none, or neither.</summary>
    /// <remarks>
    /// Each of a person's tickets gives all their dates. After a transfer, each holder gets only their own. A lost
    /// certificate gets none, because another person may have its link.
    /// </remarks>
    public async Task<AttestationOffer> FindAsync(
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
                is not { Settings: { AllowsCertificates: true } settings }
        )
        {
            return AttestationOffer.None;
        }

        var chain = await records.ReadChainAsync(certificate, cancellationToken);
        if (
            chain is not [.., { Blocked: false } latest]
            || latest.Certificate != certificate
            || latest is { Revoked: true, IsTransferred: false }
        )
        {
            return AttestationOffer.None;
        }

        var session = await sessions.FindAsync(campaign, latest.SessionId, cancellationToken);
        if (now < (session?.End ?? eventEnd))
        {
            return AttestationOffer.None;
        }

        if (await registers.FindPersonAsync(campaign, rules, certificate, cancellationToken) is not { } person)
        {
            return AttestationOffer.None;
        }

        var completeFrom = await arrivals.FindRowsCompleteFromAsync(campaign, cancellationToken);
        var dates = AttestationRules.GetDates(rules, person.GetCountedDates(rules.Event), now, session);
        if (dates.IsEmpty)
        {
            return new(
                Obstacle: person.GetCountedDates(rules.Event).Any()
                    ? AttestationObstacle.DayNotOver
                    : AttestationObstacle.NotCheckedIn
            )
            {
                CompleteFrom = completeFrom,
            };
        }

        if (dates.Length < settings.CertificateMinDates)
        {
            return new(Attestation: null, AttestationObstacle.TooFewDates, dates.Length, settings.CertificateMinDates)
            {
                CompleteFrom = completeFrom,
            };
        }

        if (latest.ToCertificate().ReadHolder().Name.Full is not { Length: > 0 } name)
        {
            // A transferred ticket can no longer be changed.
            return latest.Revoked ? AttestationOffer.None : new(Obstacle: AttestationObstacle.Nameless);
        }

        var checkedIn = person.Marks.Where(mark => mark.Entries > 0).Select(mark => mark.Date);
        var hasTicks = dates.Except(checkedIn).Any();
        return new(new(name, dates, EventDays.GetDate(now, rules.Event), hasTicks) { CompleteFrom = completeFrom });
    }
}
