using System.Xml;
using System.Xml.Linq;
using PdfSharp.Drawing;
using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>An accessible document that conforms to PDF/UA-1. It is not thread-safe.</summary>
/// <remarks>
/// It has no way to draw without a tag. PDFsharp's own tagging covers only its own drawing, which cannot shape text. A
/// page has right-to-left glyphs in visual order, because viewers reverse them on copying, and the tags have the text
/// in reading order.
/// </remarks>
public sealed class TaggedPdf : IDisposable
{
    private readonly PdfDocument _document = new() { Version = 17 };
    private readonly PdfTextWriter _text;
    private readonly bool _isRightToLeft;

    /// <summary>Each page's index, followed by the tags of its content.</summary>
    private readonly PdfArray _parents;
    private TaggedPage? _page;

    /// <param name="title">What viewers show instead of the file's name.</param>
    public TaggedPdf(FontLibrary fonts, Language language, string title, string author = "")
    {
        _isRightToLeft = language.IsRightToLeft;
        _text = new PdfTextWriter(fonts, _document, language.Code, _isRightToLeft);
        _document.Language = language.Code;
        _document.Info.Title = ToMetadataText(title);
        _document.Info.Author = ToMetadataText(author);
        _document.ViewerPreferences.Elements.SetBoolean("/DisplayDocTitle", true);
        _document.ViewerPreferences.Elements.SetName("/Direction", _isRightToLeft ? "/R2L" : "/L2R");

        var tree = new PdfDictionary(_document);
        _document.Internals.AddObject(tree);
        Root = new PdfTag(tree, PdfRole.Document);
        _parents = new PdfArray(_document);
        tree.Elements.SetName("/Type", "/StructTreeRoot");
        tree.Elements.SetReference("/K", Root.Dictionary);
        tree.Elements["/ParentTree"] = new PdfDictionary(_document) { Elements = { ["/Nums"] = _parents } };
        _document.Internals.Catalog.Elements.SetReference("/StructTreeRoot", tree);
        _document.Internals.Catalog.Elements["/MarkInfo"] = new PdfLiteral("<</Marked true>>");
    }

    public PdfTag Root { get; }

    public TextShaper Shaper => _text.Shaper;

    public void Dispose()
    {
        _text.Dispose();
        _document.Dispose();
    }

    public PdfPicture AddPicture(byte[] png) => new(_document, png);

    /// <summary>Adds a page whose size is in points. The previous page is compressed, to limit memory.</summary>
    public TaggedPage AddPage(double width, double height)
    {
        _page?.Flush();
        var index = _document.PageCount;
        var page = _document.AddPage();
        page.Width = XUnit.FromPoint(width);
        page.Height = XUnit.FromPoint(height);
        page.Elements.SetInteger("/StructParents", index);
        page.Elements.SetName("/Tabs", "/S");

        var tags = new PdfArray(_document);
        _document.Internals.AddObject(tags);
        _parents.Elements.Add(new PdfInteger(index));
        _parents.Elements.Add(tags.Reference!);
        _page = new TaggedPage(page, new PdfCanvas(page), tags, _text, _isRightToLeft);
        return _page;
    }

    public byte[] Save()
    {
        _page?.Flush();
        _text.Finish();
        using var file = new MemoryStream();
        _document.Save(file);
        PdfMetadataUpdate.Append(file, _document, FormatMetadata());
        return file.ToArray();
    }

    private static string ToMetadataText(string text) =>
        string.Concat(text.EnumerateRunes().Where(rune => !rune.IsBmp || XmlConvert.IsXmlChar((char)rune.Value)));

    private string FormatMetadata()
    {
        var xmp = XDocument.Parse(
            """
            <?xpacket begin="" id="W5M0MpCehiHzreSzNTczkc9d"?>
            <x:xmpmeta xmlns:x="adobe:ns:meta/">
              <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
                <rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/"
                    xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/">
                  <pdfuaid:part>1</pdfuaid:part>
                  <dc:title><rdf:Alt><rdf:li xml:lang="x-default" /></rdf:Alt></dc:title>
                  <dc:creator><rdf:Seq><rdf:li /></rdf:Seq></dc:creator>
                </rdf:Description>
              </rdf:RDF>
            </x:xmpmeta>
            <?xpacket end="r"?>
            """
        );
        var items = xmp.Descendants().Where(element => element.Name.LocalName is "li").ToList();
        items[0].Value = _document.Info.Title;
        items[1].Value = _document.Info.Author;
        return xmp.ToString();
    }
}
