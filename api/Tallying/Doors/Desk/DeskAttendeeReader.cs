namespace Actors.Api.Tallying.Doors;

/// <summary>Reads what the desk may know about attendees and their bookings. It checks no scope.</summary>
internal sealed class DeskAttendeeReader(
    IGrainFactory grains,
    AttendanceStore attendees,
    BookingStore bookings,
    ShownAnswerStore shownAnswers,
    EventSessionStore sessions,
    WalkInRenewer walkIns,
    EntryRulesLookup rulesLookup,
    TimeProvider time
)
{
    public async Task<ShownDetails> GetShownDetailsAsync(string slug) =>
        ShownDetails.For((await grains.GetCampaignGrain(slug).GetAsync())?.Doors);

    public async Task<ListPage<DeskAttendee>> AddDetailsAsync(
        string slug,
        ListPage<AttendeeLine> page,
        ShownDetails details,
        CancellationToken cancellationToken
    )
    {
        var found = await attendees.FindAsync(slug, page.Items.Select(line => line.Id), cancellationToken);
        var sessionsByTicket = await FindSessionsAsync(slug, found, cancellationToken);
        var answers = await shownAnswers.ReadAsync(
            slug,
            page.Items.Select(line => line.Id),
            details,
            cancellationToken
        );
        var certificates = found.Select(attendee => attendee.Certificate);
        var renewable = await walkIns.ListRenewableAsync(slug, certificates, cancellationToken);
        var statusesByBooking = new Dictionary<Guid, Dictionary<Guid, string>>();
        var items = new List<DeskAttendee>();
        foreach (var line in page.Items)
        {
            // The bearer of a revoked or replaced code must not lead the desk to the rest of the booking.
            var ticket = found.Find(attendee => attendee.Certificate.Id == line.Id)?.Certificate;
            var booking = ticket is { Revoked: false } ? ticket.Booking?.Id : null;
            var others = booking is { } id ? await ReadOthersAsync(id, line.Id) : [];
            var item = DeskAttendee.From(line, found).WithDetails(ticket, details, answers) with
            {
                Session = sessionsByTicket.GetValueOrDefault(line.Id),
                Renewable = renewable.Contains(line.Id),
            };
            if (others.Count > 0)
            {
                item = item with { BookingId = booking, OthersInBooking = others.Count, OtherStatuses = others };
            }

            items.Add(item);
        }

        return new([.. items], page.Total);

        async Task<Dictionary<Guid, string>> ReadOthersAsync(Guid bookingId, Guid own)
        {
            if (!statusesByBooking.TryGetValue(bookingId, out var statuses))
            {
                var ids = await ListIdsAsync(slug, bookingId, cancellationToken);
                var members = ids.Count > 1 ? await attendees.FindAsync(slug, ids, cancellationToken) : [];
                var rules = await rulesLookup.GetCurrentAsync(slug);
                var now = time.GetUtcNow();
                statuses = members.ToDictionary(
                    member => member.Certificate.Id,
                    member => member.GetStatus(rules, now)
                );
                statusesByBooking[bookingId] = statuses;
            }

            return statuses.Where(pair => pair.Key != own).ToDictionary();
        }
    }

    public async Task<IReadOnlyList<DeskAttendee>> ListBookingAsync(
        string slug,
        Guid booking,
        CancellationToken cancellationToken
    )
    {
        var ids = await ListIdsAsync(slug, booking, cancellationToken);
        var found = await attendees.FindAsync(slug, ids, cancellationToken);
        var details = await GetShownDetailsAsync(slug);
        var answers = await shownAnswers.ReadAsync(slug, ids, details, cancellationToken);
        var sessionsByTicket = await FindSessionsAsync(slug, found, cancellationToken);
        var rules = await rulesLookup.GetCurrentAsync(slug);
        var now = time.GetUtcNow();
        return
        [
            .. found
                .Select(attendee =>
                    DeskAttendee.From(attendee, rules, now).WithDetails(attendee.Certificate, details, answers)
                )
                .Select(item =>
                    item with
                    {
                        BookingId = booking,
                        OthersInBooking = ids.Count - 1,
                        Session = sessionsByTicket.GetValueOrDefault(item.Id),
                    }
                )
                .OrderBy(item => ids.IndexOf(item.Id)),
        ];
    }

    private async Task<Dictionary<Guid, DeskSession>> FindSessionsAsync(
        string slug,
        List<Attendee> found,
        CancellationToken cancellationToken
    )
    {
        var tickets = found.ConvertAll(attendee => attendee.Certificate);
        var byId = await sessions.FindManyAsync(slug, tickets.Select(ticket => ticket.SessionId), cancellationToken);
        var byTicket = new Dictionary<Guid, DeskSession>();
        foreach (var ticket in tickets)
        {
            if (ticket.SessionId is { } id && byId.TryGetValue(id, out var session))
            {
                byTicket[ticket.Id] = new(id, session.Start, session.End, session.IsCalledOff);
            }
        }

        return byTicket;
    }

    private async Task<List<Guid>> ListIdsAsync(string slug, Guid booking, CancellationToken cancellationToken)
    {
        var tickets = await bookings.ListTicketsAsync(slug, booking, cancellationToken);
        return tickets.Length > BookingRules.MaxTickets ? [] : [.. tickets.Select(ticket => ticket.Id)];
    }
}
