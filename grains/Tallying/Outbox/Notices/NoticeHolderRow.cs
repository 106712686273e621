namespace Actors.Tallying.Outbox;

/// <summary>A ticket whose holder may get a notice.</summary>
internal sealed record NoticeHolderRow(
    Guid Id,
    string Address,
    string? Language,
    string? TicketType,
    DateTimeOffset? ValidityStart,
    DateTimeOffset? ValidityEnd
)
{
    public Addressee ToAddressee() => new(Id, Address, IsWaiting: false, Language);

    public TicketTimes GetTimes(EntryRules rules) => TicketTimes.For(rules, TicketType, ValidityStart, ValidityEnd);
}
