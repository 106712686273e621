using System.IO.Compression;
using System.Xml.Linq;

namespace Actors.ApiKit;

internal static class PrintReport
{
    /// <summary>Returns the rows of a statistics workbook, with a bar between the cells that have a value.</summary>
    public static string[] ReadRows(byte[] workbook, int sheetNumber = 1)
    {
        using var archive = new ZipArchive(new MemoryStream(workbook));
        using var sheet = archive.GetEntry($"xl/worksheets/sheet{sheetNumber}.xml")!.Open();
        var rows = XDocument.Load(sheet).Descendants().Where(element => element.Name.LocalName == "row");
        return
        [
            .. rows.Select(row =>
                string.Join('|', row.Elements().Select(cell => cell.Value).Where(text => text != ""))
            ),
        ];
    }
}
