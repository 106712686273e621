namespace Actors.Tallying.Attendees;

/// <summary>
/// The SQL for the group that a head count expects. The query must alias <c>tally_attendee</c> as <c>a</c>.
/// </summary>
/// <remarks>
/// <see cref="AdmissionState.HasLeftGroup"/> and <c>web/src/tallying/admission/roll.ts</c> have the same rule.
/// </remarks>
internal static class GroupSql
{
    private const string FromLastEntry =
        "FROM tally_entry e WHERE e.certificate = a.certificate ORDER BY e.time DESC, e.event_id DESC LIMIT 1";

    public const string LastEntryZone = $"(SELECT e.zone {FromLastEntry})";

    /// <summary>
    /// Creates the condition that, since the last entry to any zone, the attendee has checked out of the main zone or
    /// of the head count that made that entry. An exit from another zone, such as a lounge, does not leave the group.
    /// </summary>
    public static string CreateHasLeftCondition(Tables tables, EntryRules rules, Dictionary<string, object> parameters)
    {
        parameters["headCounts"] = ColumnTypes.ToJson(
            rules.Zones.Where(zone => zone.HeadCount).Select(zone => zone.Id)
        );
        parameters["staff"] = Guid.Empty;
        return $"""
            EXISTS (SELECT 1 FROM tally_event x
              WHERE x.certificate = a.certificate AND x.passage = {PassageSql.Exit} AND {PassageSql.IsNotUndone("x")}
                AND x.time > (SELECT e.time {FromLastEntry})
                AND (x.zone = '{Zone.MainId}'
                  OR (x.zone = {LastEntryZone} AND x.zone IN {tables.JsonValuesSql("@headCounts")})))
            """;
    }
}
