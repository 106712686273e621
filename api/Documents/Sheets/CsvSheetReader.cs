using System.Text.RegularExpressions;
using Actors.Importing;
using CsvHelper;

namespace Actors.Api.Importing;

/// <summary>Reads a CSV file, row by row, with the delimiter that its start shows.</summary>
internal static partial class CsvSheetReader
{
    private const int MaxRowBytes = 4 << 20;
    private const int SampleLength = 64 << 10;

    public static Sheet Read(Stream file, Encoding? charset, RowCollector collector)
    {
        var text = TextFile.Open(file, charset);
        if (text is null)
        {
            file.Position = 0;
            throw new SheetException(IsNoTable(ReadSample(file)) ? SheetError.Unreadable : SheetError.CharsetUnknown);
        }

        var start = ReadSample(text.ReadAsUtf8());
        if (IsNoTable(start))
        {
            throw new SheetException(SheetError.Unreadable);
        }

        var delimiter = FindDelimiter(start);
        return new("CSV", ReadRows(text, delimiter, collector))
        {
            HasSpacedDelimiters = start.AsSpan().Count($"{delimiter} ") * 2 > start.AsSpan().Count(delimiter),
            Charset = text.Charset.WebName,
            IsCharsetGuessed = text.IsGuessed,
        };
    }

    private static string ReadSample(Stream utf8)
    {
        using var reader = new StreamReader(utf8);
        var sample = new char[SampleLength];
        return new(sample, 0, reader.ReadBlock(sample));
    }

    /// <remarks>Some shops give an HTML or XML table the extension .xls. Its lines must not become attendees.</remarks>
    private static bool IsNoTable(string start) =>
        start.Contains('\0', StringComparison.Ordinal) || MarkupRegex().IsMatch(start);

    /// <summary>Returns the delimiter that occurs in the most lines.</summary>
    /// <remarks>
    /// CsvHelper's own detection prefers the more frequent of two that are in every line, and so splits
    /// "Curie, Marie, Dr;marie@example.org" at the commas. A bar in a few lines is part of their text.
    /// </remarks>
    private static char FindDelimiter(string start)
    {
        var lines = QuotedTextRegex().Replace(start, "").Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
        return (CountLines('|') * 2 > lines.Length ? "\t;,|" : "\t;,").MaxBy(CountLines);

        int CountLines(char delimiter) => lines.Count(line => line.Contains(delimiter, StringComparison.Ordinal));
    }

    private static List<SheetRow> ReadRows(TextFile text, char delimiter, RowCollector collector)
    {
        var format = new CsvReaderOptions
        {
            Separator = delimiter,
            HasHeader = false,
            SkipEmptyLines = false,
            MaxRecordSize = MaxRowBytes,
        };
        using var utf8 = text.ReadAsUtf8();
        using var csv = CsvReader.Create(utf8, format);
        var rows = new List<SheetRow>();
        try
        {
            while (csv.Read())
            {
                collector.Add(rows, (int)csv.RowNumber, ReadCells(csv), RowMark.None);
            }
        }
        catch (CsvFormatException exception)
        {
            throw new SheetException(
                SheetError.TooLarge,
                Translatable(
                    "A quotation mark in line {line} is not closed, or the line is longer than {max} MB.",
                    exception.RecordNumber,
                    MaxRowBytes >> 20
                )
            );
        }

        return rows;
    }

    /// <summary>
    /// Throws if a CSV field has an unclosed quotation mark, which would merge the following rows into it. A stray
    /// quotation mark in a single-line field is accepted as text.
    /// </summary>
    private static string[] ReadCells(CsvReader csv)
    {
        SheetReader.EnsureWithinLimit(csv.FieldCount <= RowCollector.MaxColumns, RowCollector.TooManyColumns);
        var cells = new string[csv.FieldCount];
        for (var i = 0; i < cells.Length; i++)
        {
            var raw = csv.GetRawSpan(i);
            var isMalformed = raw is not [(byte)'"', .. var inner, (byte)'"'] || HasLoneQuote(inner);
            if (isMalformed && raw.ContainsAny("\r\n"u8))
            {
                throw new SheetException(
                    SheetError.Unreadable,
                    Translatable(
                        "A quotation mark in line {line} is not closed. Remove it and choose the file again.",
                        csv.RowNumber
                    )
                );
            }

            cells[i] = raw.Contains((byte)0)
                ? throw new SheetException(SheetError.Unreadable)
                : CsvFormulas.Unescape(csv.GetString(i));
        }

        return cells;
    }

    private static bool HasLoneQuote(ReadOnlySpan<byte> text) => text.Count((byte)'"') != 2 * text.Count("\"\""u8);

    [GeneratedRegex("\"[^\"]*\"", RegexOptions.NonBacktracking)]
    private static partial Regex QuotedTextRegex();

    [GeneratedRegex(
        @"^(%PDF|[\s\uFEFF]*<(\?xml|!doctype|html|head|meta|style|table))",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase
    )]
    private static partial Regex MarkupRegex();
}
