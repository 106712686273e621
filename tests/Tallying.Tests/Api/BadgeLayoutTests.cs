using Actors.Api.Pdf;
using PdfSharp.Drawing;

namespace Actors.Tallying.Tests.Api;

public sealed class BadgeLayoutTests : IDisposable
{
    private const string LongSurname = "del Carmen Fernández de Córdoba y Wolfeschlegelsteinhausen";

    private readonly TextShaper _shaper = new(new FontLibrary(new FontOptions { UseSystemFonts = false }), "en");

    public static TheoryData<string> Formats => [.. LabelFormat.All.Select(format => format.Name)];

    public void Dispose() => _shaper.Dispose();

    [Theory]
    [MemberData(nameof(Formats))]
    public void Arrange_WithALongName_ShowsAllOfItInsideTheLabelAndClearOfTheQrCode(string format)
    {
        var badge = Arrange("Maria", LongSurname, format);

        var texts = badge.Shapes.OfType<BadgeShape.Text>().ToList();
        var code = Assert.Single(badge.Shapes.OfType<BadgeShape.QrCode>()).Bounds;
        code.Inflate(-0.01, -0.01);
        Assert.False(badge.IsCut);
        Assert.Contains(LongSurname, string.Join(' ', texts.Select(text => text.Content)), StringComparison.Ordinal);
        Assert.All(texts, text =>
        {
            var height = 0.75 * text.Style.Size;
            var bounds = new XRect(
                text.Start.X,
                text.Start.Y - height,
                _shaper.Measure(text.Content, text.Style),
                height
            );
            Assert.True(new XRect(badge.Size).Contains(bounds), $"{text.Content} leaves the label.");
            Assert.False(code.IntersectsWith(bounds), $"{text.Content} touches the QR code.");
        });
    }

    [Fact]
    public void Arrange_WithAGivenNameThatIsALittleTooWide_ShrinksItInsteadOfWrapping()
    {
        var size = FindText(Arrange("Ada", "King"), "Ada").Style.Size;

        Assert.InRange(
            FindText(Arrange("Marie-Charlotte", "King"), "Marie-Charlotte").Style.Size,
            0.7 * size,
            size - 1
        );
    }

    [Fact]
    public void Arrange_WhenANameDoesNotFitAtAnySize_ReportsTheCutAndKeepsTheCompany()
    {
        var badge = Arrange("Maria", string.Join(' ', Enumerable.Repeat(LongSurname, 20)));

        Assert.True(badge.IsCut);
        Assert.Single(badge.Shapes.OfType<BadgeShape.Text>(), text => text.Content.EndsWith('…'));
        Assert.Equal(TextFitter.MinSize, FindText(badge, "ACME").Style.Size);
    }

    [Theory]
    [InlineData("王小明", true)]
    [InlineData("محمد", false)]
    [InlineData("", false)]
    public void Arrange_WithOnlyTheBundledFonts_ReportsAMissingFont(string name, bool lacksFont) =>
        Assert.Equal(lacksFont, Arrange(name, "").LacksFont);

    private static BadgeShape.Text FindText(BadgeDrawing badge, string content) =>
        Assert.Single(badge.Shapes.OfType<BadgeShape.Text>(), text => text.Content == content);

    private BadgeDrawing Arrange(string given, string surname, string format = "badge65") =>
        BadgeLayout.Arrange(
            _shaper,
            new BadgeHeader("Civic Tech Days 2027", "Ville de Montclair", Logo: null),
            new BadgeContent(given, surname, "", "ACME", "Speaker", "16 March", "#b8480b", "K7M2-9QXA", new('A', 280)),
            LabelFormat.GetByName(format).LabelSize
        );
}
