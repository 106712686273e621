using FsCheck;
using FsCheck.Fluent;
using Row = System.Collections.Immutable.ImmutableDictionary<string, string>;

namespace Actors.Tallying.Tests.Rules;

/// <summary>Generates up to three versions of an attendee list.</summary>
/// <remarks>The values are few, so that namesakes, typos, relatives and shared addresses are common.</remarks>
internal static class ImportGenerators
{
    public const string Number = "Ticket number";
    public const string Barcode = "Barcode";
    public const string Order = "Order code";
    public const string Quantity = "Quantity";
    public const string Name = "Name";

    private const string Email = "Email";
    private const string Buyer = "Buyer email";
    private const string Type = "Ticket type";
    private const string Status = "Status";
    private const string Company = "Company";
    private const int MaxNewRows = 4;

    /// <summary>The columns that can change together from one version of a row to the next.</summary>
    private static readonly string[][] s_changes =
    [
        [Name],
        [Email],
        [Name, Email],
        [Type],
        [Status],
        [Quantity],
        [Barcode],
        [Order, Buyer],
        [Company],
    ];

    /// <param name="required">A column that every version has, besides the name.</param>
    /// <param name="optional">Further columns that come and go between versions.</param>
    public static Arbitrary<ImportHistory> CreateHistories(string required, string[] optional)
    {
        var layouts =
            from usual in Gen.SubListOf(new[] { Email, Type, Status, Company })
            from isComplete in Gen.Elements(true, false)
            from further in Gen.SubListOf(optional)
            select CreateLayout([Name, required, .. further, .. isComplete ? [Email, Type, Status] : usual.ToArray()]);
        var histories =
            from layout in layouts
            let laterLayouts = Gen.OneOf(Gen.Constant(layout), layouts)
            from first in CreateFiles([], Gen.Constant(layout), version: 1)
            from second in CreateFiles(first.Rows, laterLayouts, version: 2)
            from source in Gen.Elements(first, second, second)
            from third in CreateFiles(source.Rows, laterLayouts, version: 3)
            from count in Gen.Elements(1, 2, 2, 2, 3, 3)
            from seed in Gen.Choose(0, 999)
            select new ImportHistory([.. new[] { first, second, third }.Take(count)], seed);
        return Arb.From(histories, history => Shrink(history, required));
    }

    private static ImmutableList<string> CreateLayout(ImmutableList<string> headers) =>
        [.. (headers.Contains(Order) ? headers.Add(Buyer) : headers).Distinct(StringComparer.Ordinal)];

    private static Gen<GeneratedFile> CreateFiles(
        ImmutableList<Row> earlier,
        Gen<ImmutableList<string>> layouts,
        int version
    ) =>
        from headers in layouts
        from isOtherList in Gen.Choose(1, 8).Select(number => number == 1)
        let kept = isOtherList ? [] : earlier
        from addedCount in Gen.Choose(kept.IsEmpty ? 2 : 0, MaxNewRows)
        from fresh in Gen.CollectToArray(Enumerable.Range(version * 100, kept.Count + addedCount).Select(CreateRows))
        from changed in Gen.CollectToArray(kept.Zip(fresh, ChangeOrDrop))
        from rows in Gen.Shuffle(changed.OfType<Row>().Concat(fresh.Skip(kept.Count)))
        from revokes in Gen.Elements(true, false)
        from choice in Gen.Choose(0, 1)
        from action in Gen.OneOf(Gen.Constant(DeskAction.None), Gen.Elements(Enum.GetValues<DeskAction>()))
        select new GeneratedFile(headers, [.. rows], revokes, choice, action);

    private static Gen<Row> CreateRows(int number) =>
        from name in Gen.Elements("Ada Veld", "Ada Veld", "ADA VELD", "Ada Velt", "Tom Veld", "Bo Kern", "Zoé Roy", "")
        from email in Gen.Elements("", "", "veld@example.org", "veld@example.org", "bo@example.org")
        from order in Gen.Elements("A1", "A1", "B2", "C3")
        from type in Gen.Elements("Adult", "Adult", "Child", "")
        from status in Gen.Elements("paid", "paid", "paid", "paid", "cancelled", "cancelled", "unpaid")
        from quantity in Gen.Elements("0", "1", "1", "2", "3")
        from company in Gen.Elements("", "ACME", "Globex")
        select new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [Number] = $"T-{number}",
            [Barcode] = $"zzndgffgyw4tdgcacx{number}x",
            [Name] = name,
            [Email] = email,
            [Order] = order,
            [Buyer] = order == "C3" ? "jo@example.org" : "veld@example.org",
            [Type] = type,
            [Status] = status,
            [Quantity] = quantity,
            [Company] = company,
        }.ToImmutableDictionary(StringComparer.Ordinal);

    private static Gen<Row?> ChangeOrDrop(Row row, Row other)
    {
        var changes = s_changes.Select(headers => row.SetItems(other.Where(cell => headers.Contains(cell.Key))));
        Row?[] versions = [null, null, row, row, .. changes];
        return Gen.Elements(versions);
    }

    private static IEnumerable<ImportHistory> Shrink(ImportHistory history, string required)
    {
        foreach (var (index, file) in history.Files.Index())
        {
            if (history.Files.Count > 1)
            {
                yield return history with
                {
                    Files = history.Files.RemoveAt(index),
                };
            }

            GeneratedFile[] simpler =
            [
                file with
                {
                    DeskAction = DeskAction.None,
                },
                file with
                {
                    Revokes = false,
                },
                .. file.Rows.Select(row => file with { Rows = file.Rows.Remove(row) }),
                .. file
                    .Headers.RemoveRange([Name, required])
                    .Select(header => file with { Headers = file.Headers.Remove(header) }),
            ];
            foreach (var other in simpler.Where(other => other != file))
            {
                yield return history with
                {
                    Files = history.Files.SetItem(index, other),
                };
            }
        }
    }
}
