namespace Actors.Api.Tallying.Doors;

/// <summary>What the check-in desk needs to know about an attendee. It contains no codes.</summary>
/// <param name="Id">The UUID with which to check the attendee in or out.</param>
/// <param name="EmailHint">The initial and the domain of the email address, to tell namesakes apart, or null.</param>
/// <param name="Status">
/// <c>expected</c> or <c>blocked</c> (both never checked in), <c>inside</c>, <c>left</c> or <c>revoked</c>.
/// </param>
/// <param name="Type">The ID of the ticket type, or null.</param>
/// <param name="Blocked">Whether staff have blocked the certificate.</param>
/// <param name="Note">The note for the door, or null.</param>
/// <param name="Erased">Whether the attendee's personal data has been erased.</param>
/// <param name="Replaced">Whether the search was for the code of a lost or transferred ticket, which is revoked.</param>
/// <param name="IsReplacement">
/// Whether this ticket replaces a lost or transferred one. The bearer of that one can read its name and ticket number.
/// </param>
/// <param name="Revoked">Whether the certificate is revoked. Its attendee can still be inside.</param>
public sealed record DeskAttendee(
    Guid Id,
    string Name,
    string? EmailHint,
    string Status,
    string? Type,
    bool Blocked,
    string? Note,
    bool Erased,
    bool Replaced,
    bool IsReplacement,
    bool Revoked = false
)
{
    /// <summary>
    /// The booking, if it has other tickets that the desk can check in with this one. Otherwise null.
    /// </summary>
    public Guid? BookingId { get; init; }

    /// <summary>The number of those other tickets.</summary>
    public int OthersInBooking { get; init; }

    /// <summary>The statuses of those tickets at the time of a search, by UUID.</summary>
    internal Dictionary<Guid, string> OtherStatuses { get; init; } = [];

    /// <summary>The fields that the organiser has chosen to show, such as the company.</summary>
    public IReadOnlyDictionary<string, string> Details { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>As in the list of attendees. It tells whether the status <c>left</c> follows an exit.</summary>
    public string? Presence { get; init; }

    /// <summary>The session that the ticket is for, or null.</summary>
    public DeskSession? Session { get; init; }

    /// <summary>Whether this is a walk-in of an earlier visit, whose ticket the desk can renew for the present one.</summary>
    public bool Renewable { get; init; }

    internal static DeskAttendee From(Attendee attendee, EntryRules rules, DateTimeOffset now)
    {
        var ticket = attendee.Certificate;
        return new(
            ticket.Id,
            attendee.Certificate.Name,
            MaskEmail(attendee.Certificate.Email),
            attendee.GetStatus(rules, now),
            ticket.Type,
            ticket.Blocked,
            ticket.Note,
            ticket.Erased,
            Replaced: false,
            IsReplacement: attendee.Rows.Any(row => row.Certificate != ticket.Id),
            ticket.Revoked
        )
        {
            Presence = attendee.GetPresence(rules, now),
        };
    }

    internal static DeskAttendee From(AttendeeLine line, List<Attendee> found)
    {
        // The store returns the replacement in place of a replaced certificate.
        var current = found.Find(attendee => attendee.Certificate.Id == line.Id);
        return new(
            line.Id,
            line.Name,
            MaskEmail(line.Email ?? ""),
            line.Status,
            line.Type,
            line.Blocked,
            current?.Certificate.Note,
            line.Erased,
            Replaced: current is null,
            IsReplacement: current?.Rows.Any(row => row.Certificate != line.Id) is true,
            line.Revoked
        )
        {
            Presence = line.Presence,
        };
    }

    internal static DeskAttendee ForNewMember(Guid id, string name, string email, string type) =>
        new(
            id,
            name,
            MaskEmail(email),
            AttendeeStatuses.Expected,
            type,
            Blocked: false,
            Note: null,
            Erased: false,
            Replaced: false,
            IsReplacement: false
        );

    /// <param name="ticket">The attendee's certificate, or null if it has been replaced.</param>
    internal DeskAttendee WithDetails(CertificateInfo? ticket, ShownDetails details, ShownAnswers answers)
    {
        var pairs = ticket is null
            ? []
            : answers.AddTo(ticket.Id, details.SelectFrom([.. ticket.Metadata, .. ticket.Data]));
        return this with { Details = CertificateResponses.ToDictionary([.. pairs.DistinctBy(pair => pair.Key)]) };
    }

    private static string? MaskEmail(string email)
    {
        var at = email.LastIndexOf('@');
        return at > 0 ? $"{StringInfo.GetNextTextElement(email)}…{email[at..]}" : null;
    }
}

/// <summary>The session of a ticket that the desk has found.</summary>
public sealed record DeskSession(Guid Id, DateTimeOffset Start, DateTimeOffset End, bool CalledOff)
{
    internal string Describe(Language language, EventDetails details)
    {
        var name = SessionTexts.FormatName(language, new EventSession(Id, Start, End), details);
        return language.L("For {date}", CalledOff ? language.L("{session} (called off)", name) : name);
    }
}
