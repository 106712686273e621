using Actors.Importing;

namespace Actors.Permits;

/// <summary>Loads the stored permits that an import's plan needs, so that its memory follows the file.</summary>
/// <remarks>
/// A row finds permits by a dozen keys. An index entry for each would multiply what an import writes, so the keys of all
/// permits are read from one narrow index, and only the records that share one are decoded.
/// </remarks>
public sealed class PermitCandidates(Tables tables, PermitRegister register)
{
    /// <summary>A page stays below the size of a large object.</summary>
    private const int PageSize = 400;

    /// <summary>Loading a register that is not much larger than the file costs less than choosing from it.</summary>
    private const int MaxPermitsPerRow = 2;

    /// <summary>Returns entered and imported permits, in the order of their keys.</summary>
    public async Task<List<KnownPermit>> ListAsync(
        ImportTable table,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var maxCount = table.Rows.Count * MaxPermitsPerRow;
        var count = await tables.FindAsync<int>(
            "SELECT count(*) FROM (SELECT 1 FROM permit_case WHERE match_keys IS NOT NULL LIMIT @limit) AS permits",
            new { limit = maxCount + 1 },
            cancellationToken
        );
        var permits =
            count <= maxCount
                ? register.ReadManualAsync(cancellationToken)
                : register.ReadManualAsync(await ChooseAsync(table, today, cancellationToken), cancellationToken);

        // The permits of one file have the same fields, whose names would take as much memory as their values.
        var fields = new Dictionary<string, ImmutableArray<string>>(StringComparer.Ordinal);
        return await permits.Select(KnownPermit.From).Select(ShareFields).ToListAsync(cancellationToken);

        KnownPermit ShareFields(KnownPermit permit)
        {
            if (permit.Baseline is not { } baseline)
            {
                return permit;
            }

            var names = string.Join(' ', baseline.Fields);
            fields.TryAdd(names, baseline.Fields);
            return permit with { Baseline = baseline with { Fields = fields[names] } };
        }
    }

    private static void Visit(string page, Action<long, int[]> visit)
    {
        foreach (var range in page.AsSpan().Split(','))
        {
            var item = page.AsSpan()[range];
            var space = item.IndexOf(' ');
            visit(long.Parse(item[..space], CultureInfo.InvariantCulture), PermitMatchKeys.Decode(item[(space + 1)..]));
        }
    }

    private async Task<List<long>> ChooseAsync(ImportTable table, DateOnly today, CancellationToken cancellationToken)
    {
        var filter = new PermitCandidateFilter(table, today);
        await VisitAllAsync((_, keys) => filter.Count(keys), cancellationToken);
        var numbers = new List<long>();
        await VisitAllAsync(Choose, cancellationToken);
        return numbers;

        void Choose(long number, int[] keys)
        {
            if (filter.IsWanted(keys))
            {
                numbers.Add(number);
            }
        }
    }

    /// <remarks>
    /// A page is one text, because the driver takes longer for a row than the comparison of its keys.
    /// </remarks>
    private async Task VisitAllAsync(Action<long, int[]> visit, CancellationToken cancellationToken)
    {
        var pages = KeysetPaging.ReadAsync<KeyPage>(previous =>
            tables.ListAsync<KeyPage>(
                """
                SELECT max(permit_number) AS last_number, string_agg(permit_number || ' ' || match_keys, ',') AS items
                FROM (
                  SELECT permit_number, match_keys FROM permit_case
                  WHERE match_keys IS NOT NULL AND permit_number > @after ORDER BY permit_number LIMIT @PageSize) AS page
                HAVING count(*) > 0
                """,
                new { after = previous?.LastNumber ?? -1, PageSize },
                cancellationToken
            )
        );
        await foreach (var page in pages.WithCancellation(cancellationToken))
        {
            Visit(page[0].Items, visit);
        }
    }

    private sealed record KeyPage(long LastNumber, string Items);
}
