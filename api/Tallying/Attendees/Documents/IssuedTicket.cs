namespace Actors.Api.Tallying.Attendees;

/// <summary>What a ticket's email, page, PDF and pass show. Missing texts are empty strings.</summary>
/// <param name="Code">The short code, formatted for printing.</param>
/// <param name="TypeColour">The ticket type's colour in the form <c>#rrggbb</c>, or null.</param>
public sealed record IssuedTicket(
    string EventName,
    EventDetails Event,
    PersonName Name,
    string Company,
    string TypeName,
    string? TypeColour,
    string QrText,
    string Code,
    TicketValidity Validity,
    TicketLinks Links
)
{
    public TicketStatus Status { get; init; }

    /// <summary>The balance of a card, or null. Only the page shows it, because a file would be out of date.</summary>
    public int? EntriesLeft { get; init; }

    /// <summary>Whether a reader supplied the email address, which must then not stand in for the name.</summary>
    public bool WasTypedAtDoor { get; init; }

    public AttestationOffer AttestationOffer { get; init; } = AttestationOffer.None;

    /// <summary>The certificate of attendance that the page offers, or null.</summary>
    public Attestation? Attestation => AttestationOffer.Attestation;

    public AttestationObstacle? AttestationObstacle => AttestationOffer.Obstacle;

    /// <summary>Whether the ticket has no name of its own, so <see cref="Name"/> is the buyer's or empty.</summary>
    public bool IsNameless { get; init; }

    /// <summary>Whether the page and the email let the attendee cancel.</summary>
    public bool CanBeCancelled { get; init; }

    /// <summary>Whether it was the attendee who cancelled.</summary>
    public bool IsSelfCancelled { get; init; }

    /// <summary>Whether the attendee cancelled, and sign-up is still open.</summary>
    public bool CanSignUpAgain { get; init; }

    public Guid? SessionId { get; init; }

    /// <summary>For a ticket without a session, when it is expected while it is valid. Null if it never is.</summary>
    public Expectation? Attendance { get; init; }

    /// <summary>The next sessions of <see cref="Attendance"/>, once <see cref="TicketSchedules"/> has added them.</summary>
    public ImmutableArray<EventSession> Schedule { get; init; } = [];

    /// <summary>A text that is equal for tickets with the same dates.</summary>
    public string TimesKey => $"{Times.Fingerprint}:{Schedule.Length}";

    /// <summary>The sessions of the tickets that this one stands for in an email, in order.</summary>
    public ImmutableArray<TimeWindow> SummarisedSessions { get; init; } = [];

    /// <summary>Whether this is the made-up ticket of previews and tests, which no scanner accepts.</summary>
    public bool IsSample => Links.Certificate == Guid.Empty;

    public string Venue => Event.Venue ?? "";

    public TicketTimes Times => new(Validity);

    public string Description => Event.Description ?? "";

    /// <inheritdoc cref="PrintableTicket.DocumentId"/>
    public Guid DocumentId { get; init; }

    /// <summary>The ID by which calendars and wallets recognise a holder's ticket. It does not reveal a UUID.</summary>
    public string PublicId => TextHash.ToHex($"ticket:{Links.Campaign}:{DocumentId}", bytes: 16);

    public static string GetSampleNotice(Language language) => language.L("Sample ticket, not valid for entry");

    public string GetFileName(string extension) => $"ticket-{Links.Campaign}.{extension}";

    public string GetNameLabel(Language language) => IsNameless ? language.L("Booked by") : language.L("Attendee");

    /// <summary>Returns the name for a list of one booking, in which the buyer's name must not appear twice.</summary>
    public string GetOwnName(Language language) => IsNameless ? language.L("Companion") : Name.Full;

    /// <summary>Returns whether the ticket's session has ended or, if it has none, its event.</summary>
    public bool IsOver(DateTimeOffset now) =>
        Validity.Session is { } session ? now >= session.Until : EventHours.IsOver(Validity.Rules, now);

    public string FormatDates(Language language) =>
        SummarisedSessions.IsEmpty
            ? TicketSchedules.Describe(this, language)
            : TicketTimes.DescribeSessions(language, SummarisedSessions, Event);

    /// <summary>Describes the limits of the ticket, and names the time zone unless its dates already do.</summary>
    public string DescribeValidity(Language language)
    {
        var limits = Validity.Describe(language);
        return limits.Length == 0 || Times.HasTimes
            ? limits
            : $"{limits} {language.L("Time zone: {zone}.", Event.TimeZone)}";
    }

    /// <summary>Lists the attendee, ticket type, dates and place, without those that are missing.</summary>
    public IReadOnlyList<(string Label, string Value)> ListFacts(Language language)
    {
        (string Label, string Value)[] facts =
        [
            (GetNameLabel(language), Name.Full),
            (language.L("Ticket type"), TypeName),
            (language.P("on a ticket", "When"), FormatDates(language)),
            (language.P("on a ticket", "Where"), Venue),
        ];
        return [.. facts.Where(fact => fact.Value.Length > 0)];
    }
}
