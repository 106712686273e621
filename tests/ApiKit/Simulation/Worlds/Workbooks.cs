using Actors.Api.Importing;

namespace Actors.ApiKit.Simulation;

/// <summary>Reads exports with the importer's reader, which is much faster than a full spreadsheet library.</summary>
internal static class Workbooks
{
    /// <summary>Returns the cells of the first sheet of a workbook or a CSV file.</summary>
    public static List<List<string>> ReadRows(byte[] file) =>
        [
            .. SheetReader
                .Read(new MemoryStream(file), charset: null, World.Cancellation)[0]
                .Rows.Select(row => row.Cells.ToList()),
        ];
}
