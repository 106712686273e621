namespace Actors.Api.Tallying.Attendees;

/// <summary>The recipient of one email, and the tickets that it is about. There is at least one.</summary>
internal sealed record TicketBundle(MailParty Recipient, IReadOnlyList<IssuedTicket> Tickets)
{
    private const int MaxListedValues = 4;

    /// <summary>The buyer's name if the recipient is the buyer, or null.</summary>
    public string? BuyerName { get; init; }

    /// <summary>Whether the recipient got any of the tickets with another time or place before.</summary>
    public bool HasNewTimes { get; init; }

    /// <summary>What staff wrote about the new times, or an empty string.</summary>
    public string Explanation { get; init; } = "";

    /// <summary>The sessions that a notice is about, if the tickets do not show them. Otherwise empty.</summary>
    public ImmutableArray<TimeWindow> ChangedSessions { get; init; } = [];

    /// <param name="tickets">Tickets with the same valid address.</param>
    public static TicketBundle Create(TicketContext context, IEnumerable<PrintableTicket> tickets, string site)
    {
        var sorted = tickets
            .OrderBy(ticket => ticket.SessionTimes?.From)
            .ThenBy(ticket => NameKey.From(ticket.Certificate.Name), StringComparer.Ordinal)
            .ToList();
        var address = sorted[0].Certificate.Recipient;
        var ownBooking = sorted
            .Select(ticket => ticket.Certificate.Booking)
            .Distinct()
            .FirstOrDefault(booking =>
                booking is { BuyerName.Length: > 0 }
                && Recipients.GetKey(booking.BuyerEmail) == Recipients.GetKey(address)
            );
        return new(Recipients.Parse(address), sorted.ConvertAll(ticket => context.CreateTicketForEmail(ticket, site)))
        {
            BuyerName = ownBooking?.BuyerName,
        };
    }

    /// <summary>Makes the links open in a language, or in the browser's if it is null.</summary>
    public TicketBundle WithLinksIn(Language? language) =>
        this with
        {
            Tickets = [.. Tickets.Select(ticket => ticket with { Links = ticket.Links with { Language = language } })],
        };

    /// <summary>Returns a ticket that stands for all of them in placeholders and headings.</summary>
    /// <remarks>It names sessions that are over only if all are, as in a message of thanks.</remarks>
    public IssuedTicket Summarise(DateTimeOffset now)
    {
        var sessions = Tickets.Select(ticket => ticket.Validity.Session).OfType<TimeWindow>().Distinct().ToList();
        var remaining = sessions.FindAll(session => now < session.Until);
        var first = Tickets[0];
        var hasSameTimes = Tickets.DistinctBy(ticket => ticket.TimesKey, StringComparer.Ordinal).Count() == 1;
        var summary = first with
        {
            Name = GetName(),
            Company = Join(Tickets.Select(ticket => ticket.Company)),
            TypeName = Join(Tickets.Select(ticket => ticket.TypeName)),
            Validity = hasSameTimes
                ? first.Validity
                : first.Validity with
                {
                    Type = null,
                    Start = null,
                    End = null,
                    Session = null,
                },
            SummarisedSessions = [.. remaining.Count > 0 ? remaining : sessions],
            Schedule = hasSameTimes ? first.Schedule : [],
            WasTypedAtDoor = Tickets.Any(ticket => ticket.WasTypedAtDoor),
        };
        return ChangedSessions.IsEmpty
            ? summary
            : summary with
            {
                Validity = summary.Validity with { Session = ChangedSessions is [var only] ? only : null },
                SummarisedSessions = ChangedSessions,
            };
    }

    /// <summary>Lists the tickets' pages on lines of their own, so that no other text joins a link.</summary>
    public string FormatLinks(Language language) =>
        string.Concat(Tickets.Select(ticket => $"\n{GetLabel(ticket, language)}\n{ticket.Links.Page}\n"));

    private static string GetLabel(IssuedTicket ticket, Language language)
    {
        var label = $"{language.Isolate(ticket.Code)} {language.Isolate(ticket.Name.Full)}".Trim();
        return ticket.Validity.Session is { } session
            ? $"{label} · {SessionTexts.FormatName(language, session, ticket.Event)}"
            : label;
    }

    private static string Join(IEnumerable<string> values)
    {
        var distinct = values.Where(value => value.Length > 0).Distinct(StringComparer.Ordinal).ToList();
        var listed = string.Join(", ", distinct.Take(MaxListedValues));
        return distinct.Count > MaxListedValues ? $"{listed}…" : listed;
    }

    private PersonName GetName()
    {
        var names = Tickets.Select(ticket => ticket.Name).Where(name => name.Full.Length > 0).Distinct().ToList();
        if (names.Count != 1 && BuyerName is not null)
        {
            return names.Find(name => name.Full == BuyerName) ?? new("", "", BuyerName);
        }

        return new(
            Join(names.Select(name => name.Given.Length > 0 ? name.Given : name.Full)),
            Join(names.Select(name => name.Surname.Length > 0 ? name.Surname : name.Full)),
            Join(names.Select(name => name.Full))
        );
    }
}
