namespace Actors.Tallying.Attendees;

/// <summary>The SQL form of <see cref="PassExpiry"/>. Its conditions hold only for the ticket types of passes.</summary>
/// <param name="typeSql">The expression for a ticket's type.</param>
/// <param name="endSql">The expression for its end of validity, which is the latest possible time for none.</param>
/// <param name="parameters">Receives the parameters of the conditions.</param>
internal sealed class PassExpirySql(
    EntryRules rules,
    string typeSql,
    string endSql,
    Dictionary<string, object> parameters
)
{
    public string HasExpired(DateTimeOffset now) => $"{endSql} <= {CreateLatestLapsedEnd(now)}";

    /// <summary>Returns the condition that a pass has not expired now, and counts as expiring soon on a day.</summary>
    public string ExpiresSoon(DateTimeOffset now, DateOnly day)
    {
        // A pass can end at midnight or with the main zone's day, which may be after midnight.
        var lastDay = day.AddDays(ExpiryReminderRules.LeadDays);
        DateTimeOffset[] ends =
        [
            PassPeriods.GetEndOf(lastDay, rules),
            ZoneDays.GetPeriod(rules, rules.Zones[0], lastDay).Until,
        ];
        return $"{endSql} > {CreateLatestLapsedEnd(now)} AND {HasExpired(ends.Max())}";
    }

    private string CreateLatestLapsedEnd(DateTimeOffset time)
    {
        var cases = new List<string>();
        foreach (var (index, type) in rules.Types.Where(PassExpiry.IsPass).Index())
        {
            parameters[$"passType{index}"] = type.Id;
            var end = ColumnTypes.ToTicks(PassExpiry.FindLatestLapsedEnd(type, time) ?? DateTimeOffset.MaxValue);
            cases.Add(string.Create(CultureInfo.InvariantCulture, $"WHEN @passType{index} THEN {end}"));
        }

        return cases.Count == 0 ? "CAST(NULL AS bigint)" : $"CASE {typeSql} {string.Join(' ', cases)} END";
    }
}
