namespace Actors.Tallying.Events;

/// <summary>Derives the IDs of zones and ticket types from the names that people give them.</summary>
public static class RuleIds
{
    private const int MaxStemLength = 55;

    /// <summary>
    /// Returns the ID for a name. Case and spacing are ignored, and otherwise different names get different IDs. The ID
    /// depends only on the name, so a later import finds a ticket type again even after staff have renamed it.
    /// </summary>
    /// <remarks>
    /// "Pass 2 jours" becomes <c>pass-2-jours</c>. If the slug would lose something, as for "VIP+" or "学生", a hash of
    /// the name is appended.
    /// </remarks>
    public static string FromName(string name)
    {
        var normalized = Normalize(name);
        var plain = normalized.Replace(' ', '-');
        if (TextRules.IsSlug(plain))
        {
            return plain;
        }

        var slug = normalized.Any(char.IsLetterOrDigit) ? TextRules.ToSlug(normalized) : "id";
        var hash = TextHash.ToHex(normalized, bytes: 4);
        return $"{slug[..Math.Min(slug.Length, MaxStemLength)]}-{hash}";
    }

    public static bool AreSameName(string one, string other) => Normalize(one) == Normalize(other);

    /// <summary>Returns the ticket type that a label means, by its ID or name, or null if there is none.</summary>
    public static TicketType? FindType(EntryRules rules, string label) =>
        rules.FindType(label) ?? FindTypeNamed(rules, label) ?? rules.FindType(FromName(label));

    /// <summary>Returns the first and the last of the current ticket types that have had a name, or nulls.</summary>
    /// <remarks>They differ after a move has renamed "Friday" to "Saturday", and "Thursday" to "Friday".</remarks>
    public static (TicketType? First, TicketType? Last) TraceName(EntryRulesHistory history, string name)
    {
        var types = history
            .Versions.Select(version => FindTypeNamed(version, name)?.Id)
            .Prepend(FromName(name))
            .Select(history.GetCurrent().FindType)
            .OfType<TicketType>()
            .ToList();
        return (types.FirstOrDefault(), types.LastOrDefault());
    }

    private static TicketType? FindTypeNamed(EntryRules rules, string name)
    {
        var normalized = Normalize(name);
        return rules.Types.FirstOrDefault(type => Normalize(type.Name ?? type.Id) == normalized);
    }

    private static string Normalize(string name) =>
        string.Join(' ', name.Split(default(char[]), StringSplitOptions.RemoveEmptyEntries)).ToLowerInvariant();
}
