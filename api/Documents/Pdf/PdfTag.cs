using PdfSharp.Pdf;

namespace Actors.Api.Pdf;

/// <summary>An element of a document's structure. Screen readers read its children in the order of addition.</summary>
public sealed class PdfTag
{
    private readonly PdfArray _children;
    private PdfPage? _page;

    internal PdfTag(PdfDictionary parent, PdfRole role)
    {
        Role = role;
        _children = new PdfArray(parent.Owner);
        Dictionary = new PdfDictionary(parent.Owner);
        parent.Owner.Internals.AddObject(Dictionary);
        Dictionary.Elements.SetName("/S", $"/{role}");
        Dictionary.Elements.SetReference("/P", parent);
        Dictionary.Elements["/K"] = _children;
        if (role is PdfRole.TH)
        {
            Dictionary.Elements["/A"] = new PdfLiteral("<</O/Table/Scope/Column>>");
        }
    }

    internal PdfRole Role { get; }

    internal PdfDictionary Dictionary { get; }

    /// <param name="writtenIn">The language of the element's text, or null for that of the document.</param>
    public PdfTag Add(PdfRole role, Language? writtenIn = null)
    {
        var child = new PdfTag(Dictionary, role);
        if (writtenIn is not null)
        {
            child.Dictionary.Elements.SetString("/Lang", writtenIn.Code);
        }

        _children.Elements.Add(child.Dictionary.Reference!);
        return child;
    }

    internal void SetText(string key, string text) =>
        Dictionary.Elements[key] = new PdfLiteral($"<FEFF{Type3Font.ToHex(text)}>");

    internal void AddContent(PdfPage page, int contentId)
    {
        _page ??= page;
        if (_page != page)
        {
            throw new InvalidOperationException("Content on another page needs a tag of its own.");
        }

        Dictionary.Elements.SetReference("/Pg", page);
        _children.Elements.Add(new PdfInteger(contentId));
    }
}
