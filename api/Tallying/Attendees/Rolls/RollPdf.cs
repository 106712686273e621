using Actors.Api.Pdf;
using PdfSharp.Drawing;
using PdfSharp.Pdf;

namespace Actors.Api.Tallying.Attendees;

/// <summary>Draws a roll as a table on A4 pages, in reading order. All measures are in points.</summary>
/// <remarks>Each page repeats the heading, because the pages are shared out among doors or wardens.</remarks>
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

    private readonly PdfDocument _document = new();
    private readonly PdfTextWriter _text;
    private readonly TextFitter _fitter;
    private readonly PrintedRoll _roll;
    private readonly List<RollColumn> _columns;
    private readonly string[] _notes;
    private readonly XSize _pageSize;

    public RollPdf(FontLibrary fonts, PrintedRoll roll)
    {
        _roll = roll;
        _columns = roll.ListColumns();
        _notes = [roll.Subtitle, roll.TypeSummary];
        _pageSize = _columns.Count > MaxPortraitColumns ? new(LongEdge, ShortEdge) : new(ShortEdge, LongEdge);
        _text = new PdfTextWriter(fonts, _document, roll.Language.Code);
        _fitter = new TextFitter(_text.Shaper);
        _document.Info.Title = roll.Title;
        _document.Language = roll.Language.Code;
    }

    private double TableWidth => _pageSize.Width - (2 * Margin);

    private double FooterTop => _pageSize.Height - Margin - NoteHeight;

    private int LinesPerPage => (int)((FooterTop - TableTop) / RowHeight) - 1;

    public void Dispose()
    {
        _text.Dispose();
        _document.Dispose();
    }

    public byte[] Write(CancellationToken cancellationToken)
    {
        var pages = _roll.Lines.Chunk(LinesPerPage).DefaultIfEmpty([]).ToList();
        foreach (var (index, lines) in pages.Index())
        {
            cancellationToken.ThrowIfCancellationRequested();
            var page = _document.AddPage();
            page.Width = XUnit.FromPoint(_pageSize.Width);
            page.Height = XUnit.FromPoint(_pageSize.Height);
            using var canvas = new PdfCanvas(page);
            DrawHeading(canvas);
            DrawTable(canvas, lines);
            DrawFooter(canvas, _roll.Language.L("Page {number} of {total}", index + 1, pages.Count));
        }

        _text.Finish();
        using var file = new MemoryStream();
        _document.Save(file);
        return file.ToArray();
    }

    private void DrawHeading(PdfCanvas canvas)
    {
        DrawText(canvas, _roll.Title, s_title, new XRect(Margin, Margin, TableWidth, TitleHeight));
        foreach (var (index, note) in _notes.Index())
        {
            var top = Margin + TitleHeight + (index * NoteHeight);
            DrawText(canvas, note, s_body, new XRect(Margin, top, TableWidth, NoteHeight));
        }
    }

    /// <summary>Fills the last page with empty rows, for people who are not on the list.</summary>
    private void DrawTable(PdfCanvas canvas, PrintedRollLine[] lines)
    {
        canvas.FillRectangle(Margin, TableTop, TableWidth, RowHeight, HeaderColour);
        DrawRow(canvas, TableTop, s_header, column => column.Header);
        for (var index = 0; index < LinesPerPage; index++)
        {
            var line = lines.ElementAtOrDefault(index);
            DrawRow(canvas, TableTop + ((index + 1) * RowHeight), s_body, column =>
                line is null ? "" : column.GetText(line)
            );
        }
    }

    private void DrawRow(PdfCanvas canvas, double top, TextStyle style, Func<RollColumn, string> getText)
    {
        var bottom = top + RowHeight;
        var unit = TableWidth / _columns.Sum(column => column.Weight);
        var left = Margin;
        foreach (var column in _columns)
        {
            if (left > Margin)
            {
                canvas.DrawLine(left, top, left, bottom, RuleColour, RuleWidth);
            }

            var width = column.Weight * unit;
            var cell = new XRect(left + CellPadding, top, width - (2 * CellPadding), RowHeight);
            DrawText(canvas, ColumnText.Truncate(getText(column)), style, cell);
            left += width;
        }

        canvas.DrawLine(Margin, bottom, left, bottom, RuleColour, RuleWidth);
    }

    private void DrawFooter(PdfCanvas canvas, string pageNumber)
    {
        var note = new XRect(Margin, FooterTop, TableWidth - PageNumberWidth - CellPadding, NoteHeight);
        DrawText(canvas, _roll.Footer, s_footer, note);
        var left = Margin + TableWidth - _text.Shaper.Measure(pageNumber, s_footer);
        DrawText(canvas, pageNumber, s_footer, new XRect(left, FooterTop, PageNumberWidth, NoteHeight));
    }

    /// <summary>Fits a text into a box, and centres it vertically.</summary>
    private void DrawText(PdfCanvas canvas, string text, TextStyle style, XRect box)
    {
        var (lines, _) = _fitter.Fit([(text, style)], box.Width, box.Height);
        var top = box.Y + ((box.Height - lines.Sum(line => line.Style.Size * TextFitter.LineHeight)) / 2);
        foreach (var line in lines)
        {
            _text.Draw(canvas, line.Text, line.Style, box.X, top + line.Style.Size);
            top += line.Style.Size * TextFitter.LineHeight;
        }
    }
}
