namespace Actors.Tallying.Attendees;

/// <summary>The SQL form of <see cref="EntryRules.GetZoneFor"/>: how often a ticket may enter a zone in all.</summary>
internal static class AllowanceSql
{
    private const string NoLimit = "2147483647";
    private const string TopUps =
        "(SELECT c.extra_entries FROM tally_certificate c WHERE c.certificate = a.certificate)";

    /// <summary>Returns whether any ticket can use up its entries to a zone.</summary>
    public static bool IsLimited(EntryRules rules, Zone zone) =>
        GetOwnTypes(rules, zone)
            .Select(type => type.Policy)
            .Append(zone.Policy)
            .Any(policy => policy is EntryPolicy.Once or EntryPolicy.Limited);

    /// <summary>Returns the allowance of the attendee or entry <c>a</c>, and adds its parameters.</summary>
    public static string Create(EntryRules rules, Zone zone, Dictionary<string, object> parameters)
    {
        var cases = new List<string>();
        foreach (var (index, type) in GetOwnTypes(rules, zone).Index())
        {
            parameters[$"ownType{index}"] = type.Id;
            cases.Add($"WHEN @ownType{index} THEN {Format(type.Policy, type.Max)}");
        }

        var usual = Format(zone.Policy, zone.Max);
        return cases.Count == 0 ? usual : $"CASE a.ticket_type {string.Join(' ', cases)} ELSE {usual} END";

        string Format(EntryPolicy? policy, int? max) =>
            policy switch
            {
                EntryPolicy.Once => "1",
                _ when max is null => NoLimit,
                EntryPolicy.Limited when zone.Id == Zone.MainId => $"{max} + {TopUps}",
                EntryPolicy.Limited => $"{max}",
                _ => NoLimit,
            };
    }

    private static IEnumerable<TicketType> GetOwnTypes(EntryRules rules, Zone zone) =>
        rules.Types.Where(type => zone.Id == Zone.MainId && type.Policy is not null);
}
