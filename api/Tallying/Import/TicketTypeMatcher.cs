namespace Actors.Api.Tallying;

/// <summary>Converts the labels in an import file to ticket type IDs, and finds the types that are missing.</summary>
internal sealed class TicketTypeMatcher(EntryRules rules)
{
    private readonly Dictionary<string, TicketType> _typesByLabel = new(StringComparer.Ordinal);

    /// <summary>Returns the type that a label stands for, which may be a new one. Returns null for no label.</summary>
    public TicketType? Match(string label)
    {
        if (string.IsNullOrWhiteSpace(label))
        {
            return null;
        }

        if (!_typesByLabel.TryGetValue(label, out var type))
        {
            var name = TextRules.IsValidName(label) ? label.Trim() : null;
            type = RuleIds.FindType(rules, label) ?? new TicketType(RuleIds.FromName(label), name);
            _typesByLabel.Add(label, type);
        }

        return type;
    }

    /// <summary>Returns the types that the campaign lacks, as far as it has room for them.</summary>
    public TicketType[] GetTypesToAdd(IEnumerable<TicketType> types) =>
        [.. types.DistinctBy(type => type.Id).Where(IsMissing).Take(EntryRules.MaxTypes - rules.Types.Length)];

    public bool IsMissing(TicketType type) => rules.FindType(type.Id) is null;
}
