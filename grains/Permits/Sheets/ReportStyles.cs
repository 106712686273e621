using Actors.Spreadsheets;
using SpreadCheetah;
using SpreadCheetah.Styling;

namespace Actors.Permits;

/// <summary>The cell styles of a monthly report's workbook.</summary>
internal sealed class ReportStyles(Spreadsheet book)
{
    public static Style Warning =>
        new() { Font = { Bold = true, Color = System.Drawing.Color.FromArgb(0x8A, 0x4B, 0x00) } };

    public StyleId Title { get; } =
        book.AddStyle(
            new Style
            {
                Font = { Bold = true, Size = 16 },
                Border = CreateBorder(BorderStyle.DoubleLine),
                Alignment = CentredAlignment,
            }
        );

    public StyleId Section { get; } =
        book.AddStyle(new Style { Font = { Bold = true, Size = 14 }, Border = CreateBorder(BorderStyle.Thin) });

    public StyleId Caption { get; } =
        book.AddStyle(
            new Style
            {
                Font =
                {
                    Bold = true,
                    Size = 12,
                    Underline = Underline.Single,
                },
            }
        );

    public StyleId Header { get; } = book.AddStyle(new Style { Font = { Bold = true }, Alignment = CentredAlignment });

    public StyleId Text { get; } = book.AddStyle(Workbook.TextStyle with { Alignment = CentredAlignment });

    public StyleId Number { get; } = book.AddStyle(new Style { Alignment = CentredAlignment });

    public StyleId Link { get; } = book.AddStyle(Workbook.LinkStyle);

    private static Alignment CentredAlignment =>
        new() { Horizontal = HorizontalAlignment.Center, Vertical = VerticalAlignment.Center };

    private static Border CreateBorder(BorderStyle style) =>
        new()
        {
            Left = { BorderStyle = style },
            Right = { BorderStyle = style },
            Top = { BorderStyle = style },
            Bottom = { BorderStyle = style },
        };
}
