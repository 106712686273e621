namespace Actors.Tallying;

/// <summary>The properties of a certificate that decide whether it may enter.</summary>
/// <param name="Type">The ID of the ticket type, or null if the certificate has none.</param>
/// <param name="ExtraEntries">See <see cref="Pass.ExtraEntries"/>.</param>
/// <param name="SessionId">The session that the ticket is for, or null.</param>
[GenerateSerializer, Immutable, Alias("actors.tallying.ticket-terms")]
public sealed record TicketTerms(
    string? Type,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    bool Revoked,
    bool Blocked,
    int ExtraEntries = 0,
    Guid? SessionId = null
);
