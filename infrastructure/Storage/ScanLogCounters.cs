namespace Actors.Storage;

/// <summary>SQL for the counters in <c>log_head</c> that order the scan log (ADR 69).</summary>
/// <remarks>
/// At first, all campaigns share <see cref="LogPositionCounter.ScanLog"/>. On PostgreSQL, that counter is then
/// <i>split</i>: it stops, and each campaign continues above it with a counter of its own. Callers must therefore assume
/// commit order only within a campaign.
/// </remarks>
public static class ScanLogCounters
{
    /// <summary>Selects the last position that is assigned in <c>@campaign</c>. Later rows have higher ones.</summary>
    public const string SelectEndSql = "SELECT max(place) FROM log_head WHERE name IN ('log', 'log:' || @campaign)";

    /// <summary>Selects the highest position of any campaign. Later rows of other campaigns can have lower ones.</summary>
    public const string SelectHighestSql = $"SELECT max(place) FROM log_head WHERE {IsAnyCounterSql}";

    /// <summary>Selects a text that changes with every commit to the scan log.</summary>
    public const string SelectVersionSql = $"SELECT CAST(sum(place) AS text) FROM log_head WHERE {IsAnyCounterSql}";

    /// <summary>Selects the <c>campaign</c> and <c>place</c> of each campaign that has a counter of its own.</summary>
    public const string SelectCampaignsSql =
        $"SELECT substr(name, 5) AS campaign, place FROM log_head WHERE {IsCampaignCounterSql}";

    /// <summary>Splits the shared counter after its running commit. It changes no row if it is already split.</summary>
    public const string SplitSql = "UPDATE log_head SET final_place = place WHERE name = 'log' AND final_place IS NULL";

    /// <summary>Reverses <see cref="SplitSql"/>. Nothing else may use the database meanwhile.</summary>
    internal const string JoinSql = $"""
        UPDATE log_head SET final_place = NULL, place = ({SelectHighestSql}) WHERE name = 'log';
        DELETE FROM log_head WHERE {IsCampaignCounterSql}
        """;

    /// <summary>
    /// PostgreSQL <c>WITH</c> queries that do what <see cref="LogPositionCounter.AdvanceSql"/> does, with the counter that
    /// applies to <c>@counter_campaign</c>. The query <c>head</c> has its <c>place</c> and <c>previous</c>. It is empty
    /// if the counter was split while the statement waited for it.
    /// </summary>
    internal const string AdvanceSql = """
        shared AS (
          UPDATE log_head SET previous = place, place = greatest(place, @now) + @count
          WHERE name = 'log' AND final_place IS NULL RETURNING place, previous),
        own AS (
          INSERT INTO log_head AS counter (name, place, previous)
          SELECT 'log:' || @counter_campaign, greatest(place, @now) + @count, place FROM log_head
          WHERE name = 'log' AND final_place IS NOT NULL
          ON CONFLICT (name) DO UPDATE SET previous = counter.place, place = greatest(counter.place, @now) + @count
          RETURNING place, previous),
        head AS (SELECT place, previous FROM shared UNION ALL SELECT place, previous FROM own)
        """;

    private const string IsCampaignCounterSql = "name LIKE 'log:%'";
    private const string IsAnyCounterSql = $"name = 'log' OR {IsCampaignCounterSql}";
}
