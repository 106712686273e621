namespace Actors.Tallying.Attendees;

/// <summary>One of an attendee's certificates, with the latest email that was requested for it.</summary>
public sealed record AttendeeTicket : CertificateRow
{
    public required long Change { get; init; }

    /// <summary>The <see cref="TicketBeforeImport"/> as JSON, or null.</summary>
    public required string? BeforeImport { get; init; }

    public required string CampaignName { get; init; }

    /// <summary>Whether the attendee's ticket has since been transferred to another person.</summary>
    public required bool IsTransferred { get; init; }

    /// <summary>The address of the email, or null if none was requested.</summary>
    public required string? MailAddress { get; init; }

    /// <summary>The <see cref="OutboxState"/> of the email, or null.</summary>
    public required int? MailStatus { get; init; }

    public required string? MailLanguage { get; init; }

    public required string? MailError { get; init; }

    internal ImmutableArray<TextPair> ListOldValues() => TicketBeforeImport.ParseFields(BeforeImport);
}
