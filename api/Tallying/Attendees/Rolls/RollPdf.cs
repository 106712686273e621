using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Draws a roll as a table on A4 pages, in reading order. All measures are in points.</summary>
/// <remarks>
/// Each page repeats the heading, because the pages are shared out among doors or wardens. A screen reader gets the
/// heading once, and one table without the empty rows.
/// </remarks>
internal sealed class RollPdf : IDisposable
{
    private const double ShortEdge = 595.28;
    private const double LongEdge = 841.89;
    private const double Margin = 36;
    private const double TitleHeight = 26;
    private const double NoteHeight = 17;
    private const double TableTop = Margin + TitleHeight + (2 * NoteHeight) + 4;
    private const double PageNumberWidth = 80;
    private const double CellPadding = 5;
    private const int MaxPortraitColumns = 5;
    private const string RuleColour = "#8a8f99";
    private const string HeaderColour = "#eceef1";
    private const double RuleWidth = 0.5;

    /// <summary>One centimetre, which is enough for a signature or two lines of text.</summary>
    private const double RowHeight = 28;

    private static readonly TextStyle s_title = new(15, Bold: true);
    private static readonly TextStyle s_body = new(10);
    private static readonly TextStyle s_header = new(9, Bold: true);
    private static readonly TextStyle s_footer = new(8);

    private readonly TaggedPdf _document;
    private readonly TextFitter _fitter;
    private readonly PrintedRoll _roll;
    private readonly List<RollColumn> _columns;
    private readonly string[] _notes;
    private readonly XSize _pageSize;

    public RollPdf(FontLibrary fonts, PrintedRoll roll)
    {
        _roll = roll;
        _columns = roll.ListColumns();
        _notes = Array.FindAll([roll.Subtitle, roll.TypeSummary], note => note.Length > 0);
        _pageSize = _columns.Count > MaxPortraitColumns ? new(LongEdge, ShortEdge) : new(ShortEdge, LongEdge);
        _document = new TaggedPdf(fonts, roll.Language, roll.Title);
        _fitter = new TextFitter(_document.Shaper);
    }

    private double TableWidth => _pageSize.Width - (2 * Margin);

    private double FooterTop => _pageSize.Height - Margin - NoteHeight;

    private int LinesPerPage => (int)((FooterTop - TableTop) / RowHeight) - 1;

    public void Dispose() => _document.Dispose();

    public byte[] Write(CancellationToken cancellationToken)
    {
        var pages = _roll.Lines.Chunk(LinesPerPage).DefaultIfEmpty([]).ToList();
        PdfTag? table = null;
        foreach (var (index, lines) in pages.Index())
        {
            cancellationToken.ThrowIfCancellationRequested();
            var page = _document.AddPage(_pageSize.Width, _pageSize.Height);
            var isFirst = index == 0;
            DrawHeading(page, isFirst ? _document.Root : null);
            table ??= _document.Root.Add(PdfRole.Table);
            DrawTable(page, table, lines, isFirst);
            DrawFooter(page, index + 1, pages.Count);
        }

        return _document.Save();
    }

    private void DrawHeading(TaggedPage page, PdfTag? parent)
    {
        DrawText(
            page,
            parent?.Add(PdfRole.H1),
            _roll.Title,
            s_title,
            new XRect(Margin, Margin, TableWidth, TitleHeight)
        );
        foreach (var (index, note) in _notes.Index())
        {
            var top = Margin + TitleHeight + (index * NoteHeight);
            DrawText(page, parent?.Add(PdfRole.P), note, s_body, new XRect(Margin, top, TableWidth, NoteHeight));
        }
    }

    /// <summary>Fills the last page with empty rows, for people who are not on the list.</summary>
    private void DrawTable(TaggedPage page, PdfTag table, PrintedRollLine[] lines, bool isFirstPage)
    {
        page.FillRectangle(Margin, TableTop, TableWidth, RowHeight, HeaderColour);
        DrawRow(page, isFirstPage ? table : null, PdfRole.TH, TableTop, column => column.Header);
        for (var index = 0; index < LinesPerPage; index++)
        {
            var line = lines.ElementAtOrDefault(index);
            var top = TableTop + ((index + 1) * RowHeight);
            DrawRow(page, line is null ? null : table, PdfRole.TD, top, column =>
                line is null ? "" : column.GetText(line)
            );
        }
    }

    private void DrawRow(TaggedPage page, PdfTag? table, PdfRole cellRole, double top, Func<RollColumn, string> getText)
    {
        var row = table?.Add(PdfRole.TR);
        var style = cellRole is PdfRole.TH ? s_header : s_body;
        var bottom = top + RowHeight;
        var unit = TableWidth / _columns.Sum(column => column.Weight);
        var left = Margin;
        foreach (var column in _columns)
        {
            if (left > Margin)
            {
                page.DrawLine(left, top, left, bottom, RuleColour, RuleWidth);
            }

            var width = column.Weight * unit;
            var cell = new XRect(left + CellPadding, top, width - (2 * CellPadding), RowHeight);
            DrawText(page, row?.Add(cellRole), ColumnText.Truncate(getText(column)), style, cell);
            left += width;
        }

        page.DrawLine(Margin, bottom, left, bottom, RuleColour, RuleWidth);
    }

    private void DrawFooter(TaggedPage page, int number, int total)
    {
        var pageNumber = _roll.Language.L("Page {number} of {total}", number, total);
        var note = new XRect(Margin, FooterTop, TableWidth - PageNumberWidth - CellPadding, NoteHeight);
        DrawText(page, number == total ? _document.Root.Add(PdfRole.P) : null, _roll.Footer, s_footer, note);
        var left = Margin + TableWidth - _document.Shaper.Measure(pageNumber, s_footer);
        DrawText(page, tag: null, pageNumber, s_footer, new XRect(left, FooterTop, PageNumberWidth, NoteHeight));
    }

    /// <summary>Fits a text into a box, and centres it vertically.</summary>
    /// <param name="tag">Null for a page number, or for a text that is tagged on another page.</param>
    private void DrawText(TaggedPage page, PdfTag? tag, string text, TextStyle style, XRect box)
    {
        var (lines, _) = _fitter.Fit([(text, style)], box.Width, box.Height);
        var top = box.Y + ((box.Height - lines.Sum(line => line.Style.Size * TextFitter.LineHeight)) / 2);
        foreach (var line in lines)
        {
            if (tag is null)
            {
                page.DrawRunningText(line.Text, line.Style, box.X, top + line.Style.Size);
            }
            else
            {
                page.DrawText(tag, line.Text, line.Style, box.X, top + line.Style.Size);
            }

            top += line.Style.Size * TextFitter.LineHeight;
        }
    }
}
