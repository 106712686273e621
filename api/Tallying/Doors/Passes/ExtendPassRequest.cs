namespace Actors.Api.Tallying.Doors;

/// <summary>A top-up, a renewal, or both.</summary>
/// <param name="Entries">The number of entries to add, from 1 to 1,000. A negative number deducts them.</param>
/// <param name="Renew">Whether to add the period of the ticket type.</param>
/// <param name="LastDay">Renews until the end of this day instead, as <c>yyyy-MM-dd</c>.</param>
public sealed record ExtendPassRequest(int? Entries = null, bool? Renew = null, string? LastDay = null)
{
    internal PassCommand ToCommand(Guid id, EntryRules rules)
    {
        var lastDay = EntryRulesParser.ParseDate("lastDay", LastDay ?? "");
        var renews = Renew is true || lastDay is not null;
        var entries = Entries switch
        {
            null when renews => 0,
            < 0 and >= -Zone.MaxEntries => Entries.Value,
            _ => EntryRulesParser.ParseEntries("entries", Entries),
        };
        return new(
            PassAction.Extend,
            id,
            entries,
            renews,
            lastDay is { } day ? PassPeriods.GetEndOf(day, rules) : null
        );
    }
}
