using System.Xml.Linq;
using Actors.Api.Pdf;
using PdfSharp.Pdf.IO;
using UglyToad.PdfPig;

namespace Actors.Platform.Tests.Pdf;

/// <summary>Checks the structure. The system test <c>AccessiblePdfTests</c> validates the real documents.</summary>
public sealed class TaggedPdfTests
{
    private const string Title = "Fête <R&D>";

    [Fact]
    public void Save_WithMarkupInTheTitle_DeclaresTheTitleAndTheStandard()
    {
        using var pdf = PdfDocument.Open(Write("en", "Ada"), ParsingOptions.LenientParsingOff);

        Assert.True(pdf.TryGetXmpMetadata(out var metadata));
        var xml = XDocument.Parse(Encoding.UTF8.GetString(metadata.GetXmlBytes().ToArray()));
        var values = xml.Descendants().Select(node => (node.Name.LocalName, node.Value.Trim())).ToList();
        Assert.Contains(("title", Title), values);
        Assert.Contains(("part", "1"), values);
    }

    [Fact]
    public void Save_WithEveryKindOfContent_TagsItOrMarksItAsAnArtifact()
    {
        using var pdf = PdfDocument.Open(Write("en", "Ada"));

        Assert.Equal(
            ["H1", "Figure", "Artifact", "Artifact"],
            pdf.GetPage(1).GetMarkedContents().Select(content => content.Tag)
        );
    }

    [Fact]
    public void Save_InArabic_GivesScreenReadersTheLanguageAndTheOriginalText()
    {
        using var file = new MemoryStream(Write("ar", "سلام \u2068王\u2069"));
        using var pdf = PdfReader.Open(file, PdfDocumentOpenMode.Import);

        var root = pdf.Internals.Catalog.Elements.GetDictionary("/StructTreeRoot")!.Elements.GetDictionary("/K")!;
        var children = root.Elements.GetArray("/K")!.Elements;
        var line = children.GetDictionary(0)!.Elements.GetArray("/K")!.Elements.GetDictionary(0)!;
        Assert.Equal("ar", pdf.Language);
        Assert.Equal("en", children.GetDictionary(0)!.Elements.GetString("/Lang"));
        Assert.Equal("سلام 王 ", line.Elements.GetString("/ActualText"));
        Assert.Equal("A code", children.GetDictionary(1)!.Elements.GetString("/Alt"));
    }

    [Theory]
    [InlineData("en", 9, 11)]
    [InlineData("ar", 180, 185)]
    public void DrawText_InALanguage_StartsAtItsEdge(string language, double min, double max)
    {
        using var pdf = PdfDocument.Open(Write(language, "A"));

        Assert.InRange(pdf.GetPage(1).Letters[0].StartBaseLine.X, min, max);
    }

    private static byte[] Write(string language, string heading)
    {
        var fonts = new FontLibrary(new FontOptions { UseSystemFonts = false });
        using var document = new TaggedPdf(fonts, new Language(language, TextReader.Null), Title + "\u0001");
        var page = document.AddPage(width: 200, height: 200);
        page.DrawText(document.Root.Add(PdfRole.H1, Language.English), heading, new TextStyle(10), x: 10, baseline: 20);
        page.DrawQrCode(document.Root, "A code", "content", x: 10, y: 30, size: 100);
        page.FillRectangle(x: 10, y: 150, width: 180, height: 1, "#000000");
        page.DrawRunningText("1", new TextStyle(10), x: 10, baseline: 190);
        return document.Save();
    }
}
