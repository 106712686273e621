namespace Actors.Tallying.Ticketing;

/// <summary>A certificate, with what its email, page, PDF and badge need besides.</summary>
/// <param name="Code">The short code, formatted for printing.</param>
public sealed record PrintableTicket(CertificateInfo Certificate, string Code)
{
    /// <summary>The position of the certificate's last change. It increases whenever the certificate changes.</summary>
    public long Change { get; init; }

    /// <summary>Whether a reader added the certificate at the door, or the lost one that it replaces.</summary>
    public bool IsWalkIn { get; init; }

    /// <summary>Whether someone with only the desk role issued it, or the lost certificate that it replaces.</summary>
    public bool IsFromDesk { get; init; }

    /// <summary>The ID of the holder's calendar entries and Wallet pass. See <see cref="DocumentIdSql"/>.</summary>
    public Guid DocumentId { get; init; }

    /// <summary>When the ticket's session starts and ends, or null if it has none.</summary>
    public TimeWindow? SessionTimes { get; init; }

    public TicketValidity GetValidity(EntryRules rules) =>
        new(rules, rules.FindType(Certificate.Type), Certificate.ValidityStart, Certificate.ValidityEnd)
        {
            Session = SessionTimes,
        };
}
