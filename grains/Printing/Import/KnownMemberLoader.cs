using Actors.Importing;

namespace Actors.Printing;

/// <summary>Loads the members for a plan. A small file needs only those that it can be about.</summary>
internal sealed class KnownMemberLoader(
    Tables tables,
    MemberDirectory members,
    QuotaStore quotas,
    MemberGroupStore groups
)
{
    /// <summary>More lookups than this cost as much as reading a large list.</summary>
    private const int MaxLookups = 50_000;

    /// <summary>
    /// A row is about two members at most, so a list of this many per row is more than twice the file.
    /// </summary>
    private const int MinMembersPerRow = 4;

    /// <summary>Enough absent members for the names in a question, with the sample member to spare.</summary>
    private const int ExampleCount = 2 * MembershipReview.MaxNames;

    /// <summary>
    /// Numbers with other characters, such as a spreadsheet's format, are not found by key, so all of them are loaded.
    /// The condition must be identical to that of the index <c>print_member_marked</c>.
    /// </summary>
    private const string IsMarkedSql = """
        ltrim(coalesce(union_number, '') || coalesce(student_number, ''), '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-') <> ''
        """;

    private const string BlockedSql = "SELECT member FROM print_limit WHERE sheets = 0";

    public async Task<KnownMembers> LoadAllAsync(CancellationToken cancellationToken) =>
        await CompleteAsync(await members.ListAllAsync(cancellationToken), cancellationToken);

    /// <summary>Returns members from which a file gets the same plan as from all.</summary>
    public async Task<KnownMembers> LoadAsync(ImportTable table, CancellationToken cancellationToken)
    {
        var keys = ListNumberKeys(table).Distinct(StringComparer.Ordinal).Take(MaxLookups + 1).ToArray();
        if (keys.Length > MaxLookups || MembershipReview.ChangesAbsentMembers(table))
        {
            return await LoadAllAsync(cancellationToken);
        }

        var counts = await CountAsync(cancellationToken);
        if (counts.Total <= MinMembersPerRow * table.Rows.Count)
        {
            return await LoadAllAsync(cancellationToken);
        }

        var found = await FindAsync(table, keys, cancellationToken);
        var known = await CompleteAsync(found, cancellationToken);
        var unblockedCount = found.Count(member => known.GetTerms(member.Id).Values.Monthly != 0);
        return known with
        {
            Unloaded = new(
                (int)Math.Max(0, counts.Total - found.Count),
                (int)Math.Max(0, counts.Total - counts.Blocked - unblockedCount),
                (int)Math.Max(0, counts.Total - counts.Used - known.Unused.Count)
            ),
        };
    }

    /// <summary>Returns the file's numbers, and those that they may correct.</summary>
    private static IEnumerable<string> ListNumberKeys(ImportTable table) =>
        table
            .Rows.SelectMany(row =>
                (string[])
                    [table.GetCell(row, MemberColumns.UnionNumber), table.GetCell(row, MemberColumns.StudentNumber)]
            )
            .Where(cell => cell.Length is > 0 and <= ColumnText.MaxLength)
            .SelectMany(cell => new[] { cell, FormattedNumbers.Unformat(cell) }.Distinct(StringComparer.Ordinal))
            .Select(number => NameKey.From(MemberRules.NormalizeNumber(number)!).TrimStart('0'))
            .SelectMany(Likeness.ListSimilarNumbers);

    private async Task<MemberCounts> CountAsync(CancellationToken cancellationToken) =>
        (
            await tables.ListAsync<MemberCounts>(
                $"""
                SELECT (SELECT count(*) FROM print_member) AS total,
                  (SELECT count(*) FROM print_member WHERE id IN ({BlockedSql})) AS blocked,
                  (SELECT count(*) FROM print_member WHERE id IN ({MemberImportSql.SelectUsed})) AS used
                """,
                parameters: null,
                cancellationToken
            )
        )[0];

    private async Task<List<PrintOwner>> FindAsync(
        ImportTable table,
        string[] keys,
        CancellationToken cancellationToken
    )
    {
        var wanted = tables.JsonValuesSql("@keys");
        var ids = await tables.ListAsync<long>(
            $"""
            SELECT id FROM print_member WHERE {MemberDirectory.NormalizeNumberSql("union_number")} IN {wanted}
            UNION ALL SELECT id FROM print_member
              WHERE {MemberDirectory.NormalizeNumberSql("student_number")} IN {wanted}
            UNION ALL SELECT id FROM print_member WHERE {IsMarkedSql}
            UNION ALL SELECT id FROM print_member WHERE union_number >= 'SAMPLE-' AND union_number < 'SAMPLE.'
            UNION ALL SELECT id FROM (
              SELECT id FROM print_member WHERE id NOT IN ({BlockedSql}) ORDER BY id LIMIT @examples) AS unblocked
            UNION ALL SELECT id FROM (
              SELECT id FROM print_member WHERE {MemberImportSql.IsUnused("print_member.id")}
              ORDER BY id LIMIT @examples) AS unused
            """,
            new { keys = JsonSerializer.Serialize(keys), examples = ExampleCount + (2 * table.Rows.Count) },
            cancellationToken
        );
        var found = await members.ListAsync(ids.Distinct(), cancellationToken);
        return [.. found.OrderBy(member => member.Id)];
    }

    /// <summary>Adds what else a plan needs to know about members.</summary>
    private async Task<KnownMembers> CompleteAsync(List<PrintOwner> found, CancellationToken cancellationToken)
    {
        var terms = new Dictionary<long, StoredTerms>();
        var shared = new SharedValues<StoredTerms>();
        var unused = new HashSet<long>();
        var entered = new HashSet<long>();
        foreach (var ids in found.Select(member => member.Id).Chunk(BulkWriteSize.Large))
        {
            foreach (var (id, stored) in await quotas.ListTermsAsync(ids, cancellationToken))
            {
                terms.Add(id, shared.Get(stored));
            }

            var flags = await tables.ListAsync<MemberFlags>(
                $"""
                SELECT id, {MemberImportSql.IsUnused("print_member.id")} AS is_unused,
                  (NOT has_imported_numbers AND union_number IS NOT NULL AND student_number IS NOT NULL) AS is_entered
                FROM print_member WHERE id IN (SELECT item.id FROM {tables.JsonRowsSql("@rows", "id bigint")})
                """,
                new { rows = JsonSerializer.Serialize(ids.Select(id => new { id })) },
                cancellationToken
            );
            unused.UnionWith(flags.Where(member => member.IsUnused).Select(member => member.Id));
            entered.UnionWith(flags.Where(member => member.IsEntered).Select(member => member.Id));
        }

        return new KnownMembers(found, terms, unused, await groups.ListNamesAsync(cancellationToken))
        {
            WithEnteredNumbers = entered,
        };
    }

    private sealed record MemberCounts(long Total, long Blocked, long Used);

    private sealed record MemberFlags(long Id, bool IsUnused, bool IsEntered);
}
