namespace Actors.Tallying.Privacy;

/// <summary>What retention needs to know about a certificate that still has personal data.</summary>
/// <param name="Change">The position of its last change.</param>
internal sealed record RetainedTicket(
    Guid Certificate,
    long Change,
    long Revision,
    bool Revoked,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd,
    string? TicketType,
    Guid? SessionId
)
{
    /// <summary>Returns whether the ticket is revoked, or has a last day of its own or through its type.</summary>
    public bool HasEnd(EntryRules rules) => Revoked || GetEnd(rules) is not null;

    /// <summary>Returns when the ticket's retention period starts at the earliest.</summary>
    public DateTimeOffset GetPeriodStart(EntryRules rules)
    {
        var changedAt = LogPositionCounter.GetTimeAt(Change);
        var lastKnownDate = Revoked ? null : GetEnd(rules) ?? ValidityStart;
        return lastKnownDate is { } date && date > changedAt ? date : changedAt;
    }

    /// <summary>Returns whether the ticket is neither revoked nor past its end.</summary>
    public bool IsCurrent(EntryRules rules, DateTimeOffset now) => !Revoked && !(GetEnd(rules) <= now);

    /// <remarks>The ticket's own end wins, because staff can give its type new time windows.</remarks>
    private DateTimeOffset? GetEnd(EntryRules rules) =>
        ValidityEnd ?? rules.FindType(TicketType)?.Windows?.Max(window => (DateTimeOffset?)window.Until);
}
