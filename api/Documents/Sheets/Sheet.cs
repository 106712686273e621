namespace Actors.Api.Importing;

/// <summary>A sheet of a workbook, or a whole CSV file.</summary>
public sealed record Sheet(string Name, IReadOnlyList<SheetRow> Rows);
