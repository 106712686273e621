namespace Actors.Api.Tallying.Sources;

/// <summary>What a move would change.</summary>
/// <param name="Before">The event's current dates and times in words, or an empty string.</param>
/// <param name="After">Its new dates and times in words, or an empty string.</param>
/// <param name="Certificates">The number of certificates whose own validity moves.</param>
/// <param name="PastCertificates">
/// The number of further certificates for dates on which the event took place. They move only on request.
/// </param>
/// <param name="Readers">The number of readers whose validity moves.</param>
/// <param name="PostponedUntil">The new day of a postponed anonymisation, or null if there is no change.</param>
/// <param name="OutdatedTickets">
/// The number of emailed tickets whose times would be out of date, before the certificates' own validity moves.
/// </param>
/// <param name="Warnings">What would be left without a day of the event, become valid again, or be refused.</param>
/// <param name="SignUp">The new times of sign-up, or null if there is no change.</param>
/// <param name="Audience">Who would get an email about the move.</param>
public sealed record MovePreview(
    string Before,
    string After,
    IReadOnlyList<MovedRule> TicketTypes,
    IReadOnlyList<MovedRule> Zones,
    int Certificates,
    int PastCertificates,
    int Readers,
    DateOnly? PostponedUntil,
    int OutdatedTickets,
    IReadOnlyList<string> Warnings,
    SignUpTimes? SignUp,
    NoticeAudience Audience
)
{
    internal bool MovesAnything =>
        TicketTypes.Count + Zones.Count + Certificates + PastCertificates + Readers > 0
        || PostponedUntil is not null
        || SignUp is not null;

    internal bool HasConsequences => MovesAnything || OutdatedTickets > 0 || Audience.Emails > 0 || Warnings.Count > 0;
}

/// <summary>A ticket type or a zone that moves, with its times in words.</summary>
public sealed record MovedRule(string Id, string Name, string NewName, string Before, string After);
