using PdfSharp.Drawing;

namespace Actors.Api.Tallying.Attendees;

/// <summary>A grid of labels centred on a sheet. Sizes are in millimetres.</summary>
/// <param name="ColumnGap">The space between two columns.</param>
/// <param name="HasCutLines">Whether to draw cutting lines, for printing on plain paper.</param>
public sealed record LabelFormat(
    string Name,
    LocalizableText Description,
    XSize PaperSize,
    XSize LabelSize,
    int Columns,
    int Rows,
    double ColumnGap = 0,
    bool HasCutLines = false
)
{
    public const double PointsPerMillimetre = 72 / 25.4;

    /// <summary>The format of API requests that name none. Clients have that paper, so it is fixed.</summary>
    public const string ApiDefault = "badge";

    private const int MaxLabelsPerFile = 2_000;

    private static readonly XSize s_a4 = new(210, 297);
    private static readonly XSize s_letter = new(215.9, 279.4);

    /// <summary>The supported formats. The console offers the first one by default.</summary>
    public static IReadOnlyList<LabelFormat> All { get; } =
    [
        new("badge65", Translatable("Badges 90 × 65 mm, 8 on A4"), s_a4, new(90, 65), 2, 4, HasCutLines: true),
        new("badge", Translatable("Badges 90 × 54 mm, 10 on A4"), s_a4, new(90, 54), 2, 5, HasCutLines: true),
        new("a6", Translatable("Badges A6, 4 on A4"), s_a4, new(105, 148.5), 2, 2, HasCutLines: true),
        new("l7160", Translatable("Labels 63.5 × 38.1 mm, 21 on A4 (Avery L7160)"), s_a4, new(63.5, 38.1), 3, 7, 2.54),
        new("l7163", Translatable("Labels 99.1 × 38.1 mm, 14 on A4 (Avery L7163)"), s_a4, new(99.1, 38.1), 2, 7, 2.54),
        new("l7165", Translatable("Labels 99.1 × 67.7 mm, 8 on A4 (Avery L7165)"), s_a4, new(99.1, 67.7), 2, 4, 2.54),
        new("5163", Translatable("Labels 4 × 2 in, 10 on Letter (Avery 5163)"), s_letter, new(101.6, 50.8), 2, 5, 4.76),
        new("roll", Translatable("Label printer, 100 × 62 mm"), new(100, 62), new(100, 62), 1, 1),
        new("a4", Translatable("One A4 page per attendee"), s_a4, new(148, 210), 1, 1),
    ];

    /// <summary>The names of the formats in which one badge can be printed on its own. The first is the default.</summary>
    public static IReadOnlyList<string> SingleFormats { get; } = ["badge65", "badge", "roll", "a6"];

    /// <summary>The size of one label in whole millimetres, such as "90 × 65 mm".</summary>
    public LocalizableText SizeDescription =>
        Translatable("{width} × {height} mm", (int)LabelSize.Width, (int)LabelSize.Height);

    public int LabelsPerSheet => Columns * Rows;

    /// <summary>The maximum number of labels in one PDF, rounded down to whole sheets.</summary>
    public int LabelsPerFile => MaxLabelsPerFile / LabelsPerSheet * LabelsPerSheet;

    /// <summary>Returns the format with the given name.</summary>
    /// <exception cref="ProblemException">The format does not exist.</exception>
    public static LabelFormat GetByName(string name) =>
        All.FirstOrDefault(format => format.Name == name)
        ?? throw ProblemException.ForField(
            "format",
            Translatable("'format' must be one of: {values}.", string.Join(", ", All.Select(format => format.Name)))
        );

    public int CountSheets(int labels) => (labels + LabelsPerSheet - 1) / LabelsPerSheet;

    public int CountFiles(int labels) => (labels + LabelsPerFile - 1) / LabelsPerFile;

    /// <summary>Returns the format of a page that is exactly one label.</summary>
    public LabelFormat ToSingleLabel() => new(Name, Description, LabelSize, LabelSize, Columns: 1, Rows: 1);

    /// <summary>Returns the bounds of a label on its sheet, in points.</summary>
    public XRect GetLabelBounds(int index)
    {
        var columnPitch = LabelSize.Width + ColumnGap;
        var leftMargin = (PaperSize.Width + ColumnGap - (Columns * columnPitch)) / 2;
        var topMargin = (PaperSize.Height - (Rows * LabelSize.Height)) / 2;
        var column = index % Columns;
        var row = index / Columns;
        var left = leftMargin + (column * columnPitch);
        var top = topMargin + (row * LabelSize.Height);
        return new(
            left * PointsPerMillimetre,
            top * PointsPerMillimetre,
            LabelSize.Width * PointsPerMillimetre,
            LabelSize.Height * PointsPerMillimetre
        );
    }
}
