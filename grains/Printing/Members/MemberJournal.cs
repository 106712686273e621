namespace Actors.Printing;

/// <summary>Tells the journal of imports about the decisions that an undo must keep.</summary>
internal static class MemberJournal
{
    /// <summary>Run it in the transaction of every other write that sets members' values or limits.</summary>
    public static SqlStatement Close(Tables tables, IEnumerable<long> members) =>
        new(
            $"""
            UPDATE print_import_change SET is_closed = TRUE
            WHERE member IN (SELECT id FROM {tables.JsonRowsSql("@rows", "id bigint")})
            """,
            new { rows = ColumnTypes.ToJson(members.Select(id => new { id })) }
        );
}
