namespace Actors.Printing;

/// <summary>The conditions that imports and their undo share. They expect a change under the alias <c>item</c>.</summary>
internal static class MemberImportSql
{
    /// <summary>Whether a person, a program or a later import has decided about the member since.</summary>
    /// <remarks>An undo deletes its import's changes, so that the one before it is the latest again.</remarks>
    public const string IsDecidedSince = """
        (item.is_closed OR item.confirmed_by IS NOT NULL OR EXISTS (
          SELECT 1 FROM print_import_change later
          WHERE later.member = item.member AND later.import_id <> item.import_id
            AND (SELECT place FROM print_import WHERE id = later.import_id)
              > (SELECT place FROM print_import WHERE id = item.import_id)))
        """;

    /// <summary>Selects the members for whom <see cref="IsUnused"/> is false.</summary>
    public const string SelectUsed = """
        SELECT member FROM print_file_expiry WHERE member IS NOT NULL
        UNION SELECT member FROM print_fact WHERE member IS NOT NULL UNION SELECT member FROM print_printer
        """;

    /// <summary>
    /// Selects the units of the journal that can be undone, with their sizes. A unit is kept if one of its members was
    /// decided about since, was added and is now in use, or had a number that now belongs to someone else.
    /// </summary>
    /// <remarks>The values must be the import's too, because retention and a restore do not close a change.</remarks>
    public static string SelectUndoableUnits(string filter) =>
        $"""
            SELECT import_id, unit, count(*) AS amount FROM print_import_change item
            WHERE {filter} AND import_id IN (SELECT id FROM print_import)
            GROUP BY import_id, unit
            HAVING min(CASE WHEN NOT {IsDecidedSince} AND {IsStored("new")}
              AND (item.old_surname IS NOT NULL OR ({IsUnused("item.member")}
                AND NOT EXISTS (SELECT 1 FROM print_grant WHERE member = item.member)))
              AND {IsOldNumberFree("union")} AND {IsOldNumberFree("student")} THEN 1 ELSE 0 END) = 1
            """;

    /// <summary>No grain holds data about an unused member, so removing one needs no erasure job.</summary>
    public static string IsUnused(string id) =>
        $"""
            (NOT EXISTS (SELECT 1 FROM print_file_expiry WHERE member = {id})
              AND NOT EXISTS (SELECT 1 FROM print_fact WHERE member = {id})
              AND NOT EXISTS (SELECT 1 FROM print_printer WHERE member = {id}))
            """;

    /// <summary>Whether the list of members agrees with one side of the change.</summary>
    /// <param name="side"><c>old</c> or <c>new</c>.</param>
    public static string IsStored(string side) =>
        $"""
            (CASE WHEN item.{side}_surname IS NULL THEN NOT EXISTS (SELECT 1 FROM print_member WHERE id = item.member)
            ELSE EXISTS (SELECT 1 FROM print_member own LEFT JOIN print_limit quota ON quota.member = own.id
              WHERE own.id = item.member AND own.surname = item.{side}_surname
                AND own.union_number IS NOT DISTINCT FROM item.{side}_union
                AND own.student_number IS NOT DISTINCT FROM item.{side}_student
                AND quota.sheets IS NOT DISTINCT FROM item.{side}_limit
                AND quota.daily_sheets IS NOT DISTINCT FROM item.{side}_daily_limit
                AND quota.group_id IS NOT DISTINCT FROM item.{side}_group
                AND quota.last_day IS NOT DISTINCT FROM item.{side}_last_day) END)
            """;

    private static string IsOldNumberFree(string kind)
    {
        var held = MemberDirectory.NormalizeNumberSql($"holder.{kind}_number");
        var wanted = MemberDirectory.NormalizeNumberSql($"item.old_{kind}");
        return $"""
            (item.old_{kind} IS NULL OR item.old_{kind} = item.new_{kind} OR NOT EXISTS (
              SELECT 1 FROM print_member holder WHERE {held} = {wanted} AND NOT EXISTS (
                SELECT 1 FROM print_import_change partner
                WHERE partner.import_id = item.import_id AND partner.unit = item.unit AND partner.member = holder.id)))
            """;
    }
}
