namespace Actors.Tallying.Sources;

/// <summary>Creates and cancels the tickets of sign-ups.</summary>
internal sealed class SignUpTickets(
    Tickets tickets,
    BookingWriter bookings,
    HolderStore holders,
    AttendanceStore attendance,
    SignUpStore signUps,
    TicketOriginStore origins,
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

    /// <summary>Creates the missing tickets, and returns all UUIDs. Only the first has an attendee name.</summary>
    public async Task<Guid[]> IssueAsync(SignUp signUp, CertificateSecret secret, CancellationToken cancellationToken)
    {
        Guid[] ids =
        [
            .. Enumerable
                .Range(0, signUp.Places)
                .Select(index =>
                    secret.GetAttendeeId(string.Create(CultureInfo.InvariantCulture, $"sign-up:{signUp.Id:N}:{index}"))
                ),
        ];
        List<BookedTicket> missing = [];
        foreach (var id in ids)
        {
            // Staff may have changed or revoked a ticket of an interrupted attempt.
            if (await holders.FindAsync(signUp.Campaign, id, cancellationToken) is null)
            {
                var details =
                    id == ids[0]
                        ? new TicketEdit(signUp.Type, Name: signUp.Name, Email: signUp.Email)
                        : new(signUp.Type);
                missing.Add(new(id, details));
            }
        }

        if (missing.Count == 0)
        {
            return ids;
        }

        var reference = GetBooking(secret, signUp.Id).Reference;
        var command = new SaveBooking(signUp.Campaign, reference, signUp.Name, signUp.Email, missing);
        var outcome = await bookings.SaveAsync(command, cancellationToken);
        return outcome is SaveBookingOutcome.Saved
            ? ids
            : throw new InvalidOperationException($"The tickets of a sign-up were rejected: {outcome}.");
    }

    /// <summary>Returns whether an unbooked sign-up's address has a valid ticket that no sign-up created.</summary>
    public async Task<bool> HasOtherTicketAsync(
        string campaign,
        Guid id,
        TicketAddressFilter addresses,
        CancellationToken cancellationToken
    )
    {
        if (
            await signUps.FindAsync(campaign, id, cancellationToken) is not { State: < SignUpState.Issuing } signUp
            || !await addresses.MayHaveTicketAsync(signUp.Email)
        )
        {
            return false;
        }

        var found = await holders.ListByRecipientAsync(campaign, signUp.Email, cancellationToken);
        var valid = found.Where(ticket => ticket.ValidityEnd is null || ticket.ValidityEnd > time.GetUtcNow());
        foreach (var booking in valid.Select(ticket => ticket.Booking?.Id).Distinct())
        {
            if (booking is null || await signUps.FindByBookingAsync(campaign, booking.Value, cancellationToken) is null)
            {
                return true;
            }
        }

        return false;
    }

    public async Task<CancelTicketStatus> CancelAsync(
        string campaign,
        Guid certificate,
        CancellationToken cancellationToken
    )
    {
        var ticket = await holders.FindAsync(campaign, certificate, cancellationToken);
        if (
            ticket is not { Blocked: false, Erased: false }
            || await attendance.IsReplacedAsync(certificate, cancellationToken)
        )
        {
            return CancelTicketStatus.NotCancellable;
        }

        if (!ticket.Revoked && !await origins.IsFromSignUpAsync(certificate, cancellationToken))
        {
            return CancelTicketStatus.NotCancellable;
        }

        if (!ticket.Revoked && EventHours.IsOver((await rules.GetAsync(campaign)).GetCurrent(), time.GetUtcNow()))
        {
            return CancelTicketStatus.EventOver;
        }

        // A lost or transferred ticket's link must not cancel its replacement, even one that is just being created.
        var status = await tickets.RevokeAsync(campaign, certificate, RevokeUnless.Replaced | RevokeUnless.CheckedIn);
        if (status is not (RevokeStatus.Revoked or RevokeStatus.AlreadyRevoked))
        {
            return status is RevokeStatus.CheckedIn ? CancelTicketStatus.CheckedIn : CancelTicketStatus.NotCancellable;
        }

        if (!ticket.Revoked)
        {
            await origins.MarkSelfCancelledAsync(certificate, cancellationToken);
        }

        return CancelTicketStatus.Cancelled;
    }
}
