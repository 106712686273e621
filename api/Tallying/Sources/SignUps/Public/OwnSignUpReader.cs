namespace Actors.Api.Tallying.Sources;

/// <summary>Finds the places that the owner of an address may see and cancel with a sign-up's link.</summary>
internal sealed class OwnSignUpReader(SignUpStore signUps, EventSessionStore sessions, BookingStore bookings)
{
    /// <summary>Lets the owner cancel a form's last place and then choose another.</summary>
    private static readonly TimeSpan s_minLinkLifetime = TimeSpan.FromDays(7);

    /// <summary>Returns whether a link still stands for its address. An old one reaches only its own form.</summary>
    public static bool IsCurrent(EventVisit visit, SignUp linked, List<OwnSignUp> places) =>
        visit.Now < linked.CreatedAt + s_minLinkLifetime
        || places
            .Where(own => own.SignUp.FormId == linked.FormId)
            .Any(own => own.SignUp.State != SignUpState.Booked || own.Tickets.Any(ticket => !ticket.IsOver(visit.Now)));

    /// <summary>Returns the linked form and the address's other upcoming sign-ups, in order of time.</summary>
    public async Task<List<OwnSignUp>> ListAsync(EventVisit visit, SignUp linked, CancellationToken cancellationToken)
    {
        var rows = await signUps.ListForOwnerAsync(linked, visit.Now, cancellationToken);
        var found = await sessions.FindManyAsync(linked.Campaign, rows.Select(row => row.SessionId), cancellationToken);
        List<OwnSignUp> all = [];
        foreach (var row in rows.Where(row => !(row.State == SignUpState.Offered && row.ExpiresAt <= visit.Now)))
        {
            var session = found.GetValueOrDefault(row.SessionId ?? Guid.Empty);
            all.Add(await ReadAsync(visit, row, session, cancellationToken));
        }

        var isCurrent = IsCurrent(visit, linked, all);
        return
        [
            .. all.Where(own => isCurrent || own.SignUp.FormId == linked.FormId).OrderBy(own => own.Session?.Start),
        ];
    }

    /// <summary>A guest's ticket that has an address of its own is in the booking, but is left out here.</summary>
    private async Task<OwnSignUp> ReadAsync(
        EventVisit visit,
        SignUp signUp,
        EventSession? session,
        CancellationToken cancellationToken
    )
    {
        if (signUp.State != SignUpState.Booked)
        {
            var isWaiting = signUp.State == SignUpState.Waiting;
            return new(signUp, session)
            {
                Position = isWaiting ? await signUps.GetPositionAsync(signUp, cancellationToken) : 0,
                IsClosed = !SignUpRules.HasOffers(signUp.Type, session, visit.Context.Rules, visit.Now),
            };
        }

        var address = Recipients.GetKey(signUp.Email);
        var booked = await bookings.ListPrintableAsync(signUp.Campaign, signUp.Booking, cancellationToken);
        var own = booked.RemoveAll(ticket => Recipients.GetKey(ticket.Certificate.Recipient) != address);
        return new(signUp, session)
        {
            Tickets =
            [
                .. own.Where(ticket => ticket.Certificate.CanBeIssued)
                    .Select(ticket => visit.Context.CreateTicket(ticket, site: "")),
            ],
            HasBlockedTicket = own.Any(ticket => ticket.Certificate.Blocked),
        };
    }
}
