namespace Actors.Tallying.Sources;

/// <summary>Creates and cancels the tickets of sign-ups.</summary>
internal sealed class SignUpTickets(
    Tickets tickets,
    CertificateSecrets secrets,
    TicketStore ticketStore,
    EventSessionStore sessions,
    TicketOriginStore origins,
    ScheduleNotices notices,
    EntryRulesCache rules,
    TimeProvider time
)
{
    /// <summary>Returns a sign-up's booking, without its buyer. The reference has 64 bits, to be unique.</summary>
    public static Booking GetBooking(CertificateSecret secret, Guid signUp)
    {
        var hash = SHA256.HashData(signUp.ToByteArray());
        return BookingRules.Create(secret, $"S-{Convert.ToHexString(hash, 0, 8)}", buyerName: "", buyerEmail: "")!;
    }

    /// <summary>Creates the missing tickets. Returns all UUIDs, or null if the session is called off or gone.</summary>
    public async Task<List<Guid>?> IssueAsync(SignUp signUp, CancellationToken cancellationToken)
    {
        if (await secrets.FindAsync(signUp.Campaign) is not { } secret)
        {
            return null;
        }

        ActorContext.Set(new Actor(ActorKind.Attendee));
        var booking = GetBooking(secret, signUp.Id) with { BuyerName = signUp.Name, BuyerEmail = signUp.Email };
        List<Guid> ids = [];
        for (var index = 0; index < signUp.Places; index++)
        {
            var id = secret.GetAttendeeId(
                string.Create(CultureInfo.InvariantCulture, $"sign-up:{signUp.Id:N}:{index}")
            );
            ids.Add(id);

            // Staff may have changed or revoked a ticket of an interrupted attempt.
            if (await ticketStore.FindAsync(signUp.Campaign, id, cancellationToken) is not null)
            {
                continue;
            }

            var name = signUp.Names.ElementAtOrDefault(index);
            var email = index == 0 && name is not null ? signUp.Email : null;
            var edit = new TicketEdit(
                signUp.Type,
                Booking: booking,
                Name: name,
                Email: email,
                SessionId: signUp.SessionId
            );
            var status = (await tickets.IssueAsync(signUp.Campaign, new NewTicket(id, edit))).Status;
            if (status is SaveCertificateStatus.SessionCalledOff or SaveCertificateStatus.UnknownSession)
            {
                return null;
            }

            if (status != SaveCertificateStatus.Saved)
            {
                throw new InvalidOperationException($"A ticket of a sign-up was rejected: {status}.");
            }
        }

        return ids;
    }

    public async Task<CancelTicketStatus> CancelAsync(
        string campaign,
        CertificateInfo ticket,
        CancellationToken cancellationToken
    )
    {
        var certificate = ticket.Id;
        if (
            ticket is not { Blocked: false, Erased: false }
            || await ticketStore.IsReplacedAsync(certificate, cancellationToken)
        )
        {
            return CancelTicketStatus.NotCancellable;
        }

        if (!ticket.Revoked && !await origins.IsFromSignUpAsync(certificate, cancellationToken))
        {
            return CancelTicketStatus.NotCancellable;
        }

        if (!ticket.Revoked && await IsOverAsync(campaign, ticket, cancellationToken))
        {
            return CancelTicketStatus.EventOver;
        }

        ActorContext.Set(new Actor(ActorKind.Attendee));

        // A lost or transferred ticket's link must not cancel its replacement, even one that is just being created.
        var status = await tickets.RevokeAsync(campaign, certificate, RevokeUnless.Replaced | RevokeUnless.CheckedIn);
        if (status is not (RevokeStatus.Revoked or RevokeStatus.AlreadyRevoked))
        {
            return status is RevokeStatus.CheckedIn ? CancelTicketStatus.CheckedIn : CancelTicketStatus.NotCancellable;
        }

        if (!ticket.Revoked)
        {
            await origins.MarkSelfCancelledAsync(certificate, cancellationToken);
            await notices.RequestCancellationAsync(ticket, cancellationToken);
        }

        return CancelTicketStatus.Cancelled;
    }

    private async Task<bool> IsOverAsync(
        string campaign,
        CertificateInfo ticket,
        CancellationToken cancellationToken
    ) =>
        await sessions.FindAsync(campaign, ticket.SessionId, cancellationToken) is { } session
            ? time.GetUtcNow() >= session.End
            : EventHours.IsOver((await rules.GetAsync(campaign)).GetCurrent(), time.GetUtcNow());
}
