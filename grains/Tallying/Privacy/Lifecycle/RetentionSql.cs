namespace Actors.Tallying.Privacy;

/// <summary>Decides which expired rows of the scan log must be kept.</summary>
internal static class RetentionSql
{
    /// <summary>
    /// The condition that the log row <c>expired</c> may be deleted. It needs the parameters <c>@cutoff</c>
    /// (a time), <c>@limit</c> (the highest number of entries that a zone counts) and <c>@staff</c>.
    /// </summary>
    /// <remarks>
    /// What remains gives the same answers as the whole log, including on a phone that downloads it afterwards:
    /// <list type="bullet">
    /// <item>the certificate's newest row, which holds its state;</item>
    /// <item>in each zone, the last entry and the last exit before the cutoff, and the first entries up to the limit;</item>
    /// <item>the entries of a card, because any later top-up is compared with all of them;</item>
    /// <item>an undo, amendment or resolution whose target remains.</item>
    /// </list>
    /// </remarks>
    public static string CanDelete { get; } =
        $"""
            (number IS NULL OR (
              number < (SELECT max(number) FROM tally_event newer WHERE newer.certificate = expired.certificate)
              AND (type NOT IN ({PassageSql.Undo}, {PassageSql.Amend}, {(int)TallyEventType.Resolve})
                OR NOT EXISTS (SELECT 1 FROM tally_event target WHERE target.event_id = expired.related_event))
              AND (passage IS NULL OR NOT {PassageSql.IsNotUndone("expired")} OR (
                EXISTS (SELECT 1 {SameKind} AND other.time < @cutoff
                  AND (other.time, other.event_id) > (expired.time, expired.event_id))
                AND NOT ({IsCardEntry})
                AND (passage = {PassageSql.Exit} OR @limit = (SELECT count(*) FROM (
                  SELECT 1 {SameKind} AND (other.time, other.event_id) < (expired.time, expired.event_id)
                  LIMIT @limit) AS earlier))))))
            """;

    /// <remarks>The databases have no JSON function in common, so the terms are compared as text.</remarks>
    private static string IsCardEntry =>
        $"""
            passage = {PassageSql.Entry} AND zone = '{Zone.MainId}'
              AND (coalesce(terms, '') LIKE '%"policy":{(int)EntryPolicy.Limited},%' OR EXISTS (
                SELECT 1 FROM tally_certificate card
                WHERE card.certificate = expired.certificate AND card.extra_entries > 0))
            """;

    private static string SameKind =>
        $"""
            FROM tally_event other
            WHERE other.certificate = expired.certificate AND other.zone = expired.zone
              AND other.passage = expired.passage AND {PassageSql.IsNotUndone("other")}
            """;
}
