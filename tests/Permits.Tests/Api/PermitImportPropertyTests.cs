using System.Diagnostics.CodeAnalysis;
using ClosedXML.Excel;

namespace Actors.Permits.Tests.Api;

/// <summary>Corrects a register at random, round after round. Set <c>IMPORT_RUNS</c> for more rounds.</summary>
[SuppressMessage("Security", "CA5394", Justification = "Seeded, so that a failure can be repeated.")]
public sealed class PermitImportPropertyTests
{
    private const int DefaultRounds = 4;
    private const int RowCount = 30;

    private static readonly string[] s_firstNames = ["Louis", "Louise", "Amina", "Piotr", "Greta", "Greta"];
    private static readonly string[] s_lastNames = ["Roux", "Okafor", "Lindqvist", "Da Silva", "Tanaka"];

    /// <summary>The export has the same headers, so that its cells can be compared with the file's.</summary>
    private static readonly string[] s_headers =
    [
        "Surname",
        "First name",
        "Date of birth",
        "First day of the permit",
        "Last day of the permit",
        "Purpose of the permit",
        "Email",
        "Preferred language",
        "Plate",
        "Kind of permit",
    ];

    /// <summary>What a clerk can do to a row, given a number that no other correction has had.</summary>
    private static readonly Func<Row, int, Row>[] s_corrections =
    [
        (row, _) => row with { LastName = row.LastName + "z" },
        (row, _) => row with { FirstName = row.FirstName + "z" },
        (row, _) => row with { FirstName = row.LastName, LastName = row.FirstName },
        (row, unique) => row with { Born = new DateOnly(1940, 1, 1).AddDays(unique) },
        (row, _) => row with { Born = null },
        (row, _) => row with { Starts = row.Starts.AddMonths(1), Ends = row.Ends.AddMonths(1) },
        (row, _) => row with { Starts = row.Starts.AddMonths(-1), Ends = row.Ends.AddMonths(-1) },
        (row, _) => row with { Starts = row.Starts.AddDays(5) },
        (row, _) => row with { Ends = row.Ends.AddDays(-5) },
        (row, _) => row with { Starts = row.Ends.AddDays(1), Ends = row.Ends.AddYears(1) },
        (row, unique) => row with { Purpose = $"Pitch {unique}" },
        (row, _) => row with { Purpose = "" },
        (row, unique) => row with { Email = $"new{unique}@example.org" },
        (row, _) => row with { Email = "" },
        (row, _) => row with { Locale = "" },
        (row, unique) => row with { Plate = $"NW{unique}XY" },
        (row, _) => row with { Plate = "" },
        (row, _) => row with { Kind = row.Kind is "Resident" ? "Trader" : "Resident" },
        (row, _) => row with { Kind = "" },
    ];

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 2)]
    [InlineData(false, 3)]
    [InlineData(false, 4)]
    public async Task Import_OfRandomCorrections_MakesTheExportEqualTheFile_AndItsUndoRestoresTheExport(
        bool hasNumbers,
        int seed
    )
    {
        var random = new Random(seed);
        var rounds = int.TryParse(Environment.GetEnvironmentVariable("IMPORT_RUNS"), out var runs)
            ? runs
            : DefaultRounds;
        await using var api = new PermitApi();
        using var detail = await api.SendAsync(HttpMethod.Put, "/api/permits/details/plate", """{"name":"Plate"}""");
        var rows = Enumerable.Range(0, RowCount).Select(index => CreateRow(index, api.Today)).ToArray();
        await ImportAsync(api, rows, hasNumbers);
        var before = await ExportAsync(api);
        rows = Array.ConvertAll(rows, row =>
            row with
            {
                Number = before.Single(line => line.Values == row.Describe()).Number,
            }
        );

        for (var round = 0; round < rounds; round++)
        {
            // Each round makes every correction, to other rows, and the file changes its order.
            random.Shuffle(rows);
            foreach (var (index, correct) in s_corrections.Index())
            {
                rows[index] = correct(rows[index], (round * RowCount) + index);
            }

            random.Shuffle(rows);
            var import = await ImportAsync(api, rows, hasNumbers);
            var after = await ExportAsync(api);
            var repeat = await ImportAsync(api, rows, hasNumbers);
            using var undo = await api.SendAsync(HttpMethod.Post, $"/api/permits/imports/{import["id"]}/undo");

            Assert.Equal(
                rows.OrderBy(row => row.Number).Select(row => $"{row.Number},{row.Describe()}"),
                after.Select(line => $"{line.Number},{line.Values}")
            );
            Assert.Equal($$"""{"unchanged":{{RowCount}}}""", repeat["counts"]!.ToJsonString());
            Assert.Empty(repeat["questions"]!.AsArray());
            Assert.Equal(before, await ExportAsync(api));

            // The origins are restored too, so the same file raises the same questions.
            var redone = await ImportAsync(api, rows, hasNumbers);
            Assert.Equal(import["questions"]!.ToJsonString(), redone["questions"]!.ToJsonString());
            before = await ExportAsync(api);
        }
    }

    /// <summary>Each family has twins, a couple with one car, and a holder of two kinds of permit.</summary>
    private static Row CreateRow(int index, DateOnly today)
    {
        var (family, member) = Math.DivRem(index, s_firstNames.Length);
        var starts = today.AddDays(-100 - family);
        return new(
            780_000 + index,
            s_lastNames[family],
            s_firstNames[member],
            new DateOnly(1970 + family, 3, Math.Clamp(member, 1, 4)),
            starts,
            starts.AddYears(1).AddDays(-1),
            "Parking",
            $"holder{index}@example.org",
            "fr",
            $"AB{family}{(member == 3 ? 2 : member)}CD",
            member == 5 ? "Trader" : "Resident"
        );
    }

    private static async Task<JsonNode> ImportAsync(PermitApi api, Row[] rows, bool hasNumbers)
    {
        var header = (hasNumbers ? "Permit number," : "") + string.Join(',', s_headers);
        var lines = rows.Select(row => (hasNumbers ? $"{row.Number}," : "") + row.Describe());
        var file = string.Join('\n', lines.Prepend(header));
        using var response = await api.SendAsync(
            HttpMethod.Post,
            "/api/permits/import?suggestions=true",
            file,
            "text/csv"
        );
        var result = await response.ReadJsonAsync();
        Assert.True(response.IsSuccessStatusCode, result.ToJsonString());
        return result;
    }

    private static async Task<List<ExportedLine>> ExportAsync(PermitApi api)
    {
        // Many rounds would exceed the limit on exports.
        api.AdvanceClock(TimeSpan.FromMinutes(2));
        var uri = "/api/permits.xlsx?language=en".ToUri();
        using var stream = new MemoryStream(
            await api.StaffClient.GetByteArrayAsync(uri, TestContext.Current.CancellationToken)
        );
        using var book = new XLWorkbook(stream);
        var sheet = book.Worksheet(1);
        var headers = sheet.Row(1).CellsUsed().Select(cell => cell.GetString()).ToList();
        return [.. sheet.RowsUsed().Skip(1).Select(ReadLine).OrderBy(line => line.Number)];

        ExportedLine ReadLine(IXLRow row)
        {
            var cells = row.Cells(1, headers.Count).Select(ReadCell).ToList();
            var values = s_headers.Select(header => cells[headers.IndexOf(header)]);
            return new(
                long.Parse(cells[0], CultureInfo.InvariantCulture),
                string.Join(',', values),
                string.Join(',', cells)
            );
        }

        static string ReadCell(IXLCell cell) =>
            cell.Value.IsDateTime ? $"{DateOnly.FromDateTime(cell.GetDateTime()):O}" : cell.GetString();
    }

    private sealed record Row(
        long Number,
        string LastName,
        string FirstName,
        DateOnly? Born,
        DateOnly Starts,
        DateOnly Ends,
        string Purpose,
        string Email,
        string Locale,
        string Plate,
        string Kind
    )
    {
        public string Describe() =>
            $"{LastName},{FirstName},{Born:O},{Starts:O},{Ends:O},{Purpose},{Email},{Locale},{Plate},{Kind}";
    }

    /// <param name="Values">The cells that the file has too.</param>
    /// <param name="AllCells">Those and the others, such as the check code.</param>
    private sealed record ExportedLine(long Number, string Values, string AllCells);
}
