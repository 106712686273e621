namespace Actors.Tallying.Outbox;

/// <summary>An email that was requested but is not in the mail queue yet.</summary>
/// <param name="Message">The ID of its message, or null for a ticket email.</param>
/// <param name="Recipient">See <see cref="Recipients.GetKey"/>.</param>
/// <param name="Tickets">The tickets that still qualify.</param>
public sealed record RequestedMail(
    Guid? Message,
    string Recipient,
    AttendeeMailTemplate Template,
    ImmutableArray<RequestedTicket> Tickets
)
{
    public AttendeeMailKind Kind =>
        this switch
        {
            { Message: null } => AttendeeMailKind.Ticket,
            { Notice: null } => AttendeeMailKind.Message,
            _ => AttendeeMailKind.Notice,
        };

    /// <summary>The recipient's entries on the waiting list that still qualify.</summary>
    public ImmutableArray<WaitingParty> Parties { get; init; } = [];

    /// <summary>Whether nothing qualifies any more, so that the email must be skipped.</summary>
    public bool IsEmpty => Tickets.IsEmpty && Parties.IsEmpty;

    /// <summary>The kind of notice, or null for any other email.</summary>
    public ScheduleNoticeKind? Notice { get; init; }

    /// <summary>The time from which the email must not be sent, or null.</summary>
    public DateTimeOffset? ExpiresAt { get; init; }

    /// <summary>The session that a notice is about, or null if it is about the whole event.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>Whether the email contains the tickets. The notice of a move does for a holder who uses them.</summary>
    public bool DeliversTickets => Message is null || (Notice is ScheduleNoticeKind.Moved && Tickets.Any(NeedsUpdate));

    /// <summary>Whether a person is waiting for the email, so that it overtakes mailings.</summary>
    public bool IsAwaited { get; init; }

    /// <summary>The language that the recipient used, or else that staff entered. Null means the template's.</summary>
    public string? Language =>
        Tickets
            .Select(ticket => ticket.Language)
            .Concat(Parties.Select(party => party.Language))
            .Concat(Tickets.Select(ticket => HolderLanguage.Find(ticket.Certificate)))
            .FirstOrDefault(code => code is not null);

    /// <summary>Returns whether the recipient got any of the tickets with other times before.</summary>
    public bool ChangesTimes(EntryRules rules) => ListWithNewTimes(rules).Any();

    /// <summary>Returns the certificates of the tickets that the recipient got with other times before.</summary>
    public IEnumerable<Guid> ListWithNewTimes(EntryRules rules) =>
        Tickets
            .Where(ticket => ticket.SentTimes is not null && ticket.SentTimes != ticket.GetTimes(rules))
            .Select(ticket => ticket.Printable.Certificate.Id);

    /// <summary>Returns whether the recipient's tickets were all last sent with other times than these.</summary>
    /// <remarks>The holder of a ticket that was never sent has learnt its times in another way.</remarks>
    public bool KnowsOnlyOtherTimes(TimeWindow session, EntryRulesHistory history)
    {
        // A fingerprint includes the venue, which may have changed since the email.
        var fingerprints = history
            .Versions.Reverse()
            .DistinctBy(rules => rules.Event.Venue, StringComparer.Ordinal)
            .Select(rules => new TicketValidity(rules, Type: null, Start: null, End: null) { Session = session })
            .Select(validity => new TicketTimes(validity).Fingerprint)
            .ToHashSet(StringComparer.Ordinal);
        return Parties.IsEmpty
            && Tickets.All(ticket =>
                ticket is { Printable.SessionTimes: not null, SentTimes: { } sent } && !fingerprints.Contains(sent)
            );
    }

    /// <summary>A ticket that was never emailed came from elsewhere, such as a shop, or is yet to be sent.</summary>
    private bool NeedsUpdate(RequestedTicket ticket) =>
        ticket.SentTimes is not null || (SessionId is not null && ticket.Certificate.Barcodes is null);
}

/// <summary>A ticket of a <see cref="RequestedMail"/>.</summary>
/// <param name="RowId">The ID of its row in the outbox.</param>
/// <param name="SentTimes">The fingerprint of the times that the recipient last got, or null.</param>
/// <param name="Language">The language that the attendee used, or null.</param>
public sealed record RequestedTicket(long RowId, PrintableTicket Printable, string? SentTimes, string? Language = null)
{
    public CertificateInfo Certificate => Printable.Certificate;

    internal string GetTimes(EntryRules rules) => new TicketTimes(Printable.GetValidity(rules)).Fingerprint;
}
