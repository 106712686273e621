using System.IO.Compression;
using SkiaSharp;

namespace Actors.SystemTests.Limits;

/// <summary>Generates files of a given size.</summary>
internal static class LargeFiles
{
    private const string Spreadsheet = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private const string Package = "http://schemas.openxmlformats.org/package/2006/relationships";
    private const string Office = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";

    /// <summary>Returns a header and rows that each importer accepts. The remarks do not compress.</summary>
    public static IEnumerable<string[]> ListPeople(string[] header, int first, int count, int remarkLength)
    {
        yield return header;
        for (var number = first; number < first + count; number++)
        {
            var random = new Random(number);
            var surname = CreateWord(random, length: 9);
            yield return Array.ConvertAll(header, column => column switch
                {
                    "Last name" => surname,
                    "First name" => CreateWord(random, length: 6),
                    "Email" => $"{surname}.{number}@example.org",
                    "Member number" or "Permit number" => $"{1_000_000 + number}",
                    "Student number" => $"S{7_000_000 + number}",
                    "Group" => $"Faculty {number % 12}",
                    "First day" => "2026-01-01",
                    "Last day" => $"2036-{1 + (number % 12):D2}-28",
                    _ => CreateWord(random, remarkLength),
                });
        }
    }

    public static byte[] ToCsv(IEnumerable<string[]> rows) =>
        Encoding.UTF8.GetBytes(string.Join('\n', rows.Select(row => string.Join(',', row))));

    /// <summary>Writes all cells as shared strings, as Excel does. Further sheets are empty.</summary>
    public static byte[] ToWorkbook(IEnumerable<string[]> rows, int sheetCount = 1)
    {
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            var numbers = Enumerable.Range(1, sheetCount).ToList();
            var strings = new OrderedDictionary<string, int>(StringComparer.Ordinal);
            foreach (var number in numbers)
            {
                var lines = (number == 1 ? rows : []).Select(row => $"<row>{string.Concat(row.Select(ToCell))}</row>");
                Write(
                    $"xl/worksheets/{number}.xml",
                    "worksheet",
                    Spreadsheet,
                    ["<sheetData>", .. lines, "</sheetData>"]
                );
            }

            Write("xl/sharedStrings.xml", "sst", Spreadsheet, strings.Keys.Select(text => $"<si><t>{text}</t></si>"));
            var sheets = numbers.Select(n => $"<sheet name='S{n}' sheetId='{n}' r:id='s{n}' xmlns:r='{Office}'/>");
            Write("xl/workbook.xml", "workbook", Spreadsheet, ["<sheets>", .. sheets, "</sheets>"]);
            Write("_rels/.rels", "Relationships", Package, [Relate("book", "officeDocument", "xl/workbook.xml")]);
            var parts = numbers.Select(number => Relate($"s{number}", "worksheet", $"worksheets/{number}.xml"));
            var texts = Relate("texts", "sharedStrings", "sharedStrings.xml");
            Write("xl/_rels/workbook.xml.rels", "Relationships", Package, [.. parts, texts]);

            string ToCell(string text)
            {
                strings.TryAdd(text, strings.Count);
                return $"<c t='s'><v>{strings[text]}</v></c>";
            }

            void Write(string name, string root, string space, IEnumerable<string> content)
            {
                using var writer = new StreamWriter(zip.CreateEntry(name).Open());
                writer.Write($"<{root} xmlns='{space}'>");
                foreach (var part in content)
                {
                    writer.Write(part);
                }

                writer.Write($"</{root}>");
            }
        }

        return file.ToArray();
    }

    /// <summary>Returns a white square.</summary>
    public static byte[] CreatePng(int side)
    {
        using var bitmap = new SKBitmap(side, side, SKColorType.Gray8, SKAlphaType.Opaque);
        bitmap.Erase(SKColors.White);
        using var png = bitmap.Encode(SKEncodedImageFormat.Png, quality: 100);
        return png.ToArray();
    }

    private static string Relate(string id, string type, string target) =>
        $"<Relationship Id='{id}' Type='{Office}/{type}' Target='{target}'/>";

    private static string CreateWord(Random random, int length) =>
        random.GetString("abcdefghijklmnopqrstuvwxyz", length);
}
