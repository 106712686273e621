namespace Actors.Storage;

/// <summary>SQL for the counters in <c>log_head</c> that order the scan log (ADR 69).</summary>
/// <remarks>
/// SQLite runs one transaction at a time, so all its campaigns use <see cref="LogPositionCounter.ScanLog"/>. On
/// PostgreSQL, each campaign has a counter of its own. It starts above that one, which a restored backup sets. Callers
/// must therefore assume commit order only within a campaign.
/// </remarks>
public static class ScanLogCounters
{
    /// <summary>Selects the last position that is assigned in <c>@campaign</c>. Later rows have higher ones.</summary>
    public const string SelectEndSql = "SELECT max(place) FROM log_head WHERE name IN ('log', 'log:' || @campaign)";

    /// <summary>Selects the highest position of any campaign. Later rows of other campaigns can have lower ones.</summary>
    public const string SelectHighestSql = $"SELECT max(place) FROM log_head WHERE {IsAnyCounterSql}";

    /// <summary>Selects a text that changes with every commit to the scan log.</summary>
    public const string SelectVersionSql = $"SELECT CAST(sum(place) AS text) FROM log_head WHERE {IsAnyCounterSql}";

    /// <summary>Merges the counters into the one of SQLite. Nothing else may use the database meanwhile.</summary>
    internal const string JoinSql = $"""
        UPDATE log_head SET place = ({SelectHighestSql}) WHERE name = 'log';
        DELETE FROM log_head WHERE {IsCampaignCounterSql}
        """;

    /// <summary>
    /// A PostgreSQL statement that does what <see cref="LogPositionCounter.AdvanceSql"/> does, with the counter of
    /// <c>@counter_campaign</c>.
    /// </summary>
    internal const string AdvanceSql = """
        INSERT INTO log_head AS counter (name, place, previous)
        SELECT 'log:' || @counter_campaign, greatest(place, @now) + @count, place FROM log_head WHERE name = 'log'
        ON CONFLICT (name) DO UPDATE SET previous = counter.place, place = greatest(counter.place, @now) + @count
        """;

    private const string IsCampaignCounterSql = "name LIKE 'log:%'";
    private const string IsAnyCounterSql = $"name = 'log' OR {IsCampaignCounterSql}";
}
