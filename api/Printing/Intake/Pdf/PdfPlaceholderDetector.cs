using UglyToad.PdfPig;
using UglyToad.PdfPig.Tokens;

namespace Actors.Api.Printing;

/// <summary>Recognizes a PDF whose page only stands in for content that a print terminal cannot display.</summary>
internal sealed class PdfPlaceholderDetector(PdfDocument document)
{
    /// <summary>Parts of Adobe's "Please wait" page. Its translations keep the address.</summary>
    private static readonly string[] s_placeholderPhrases = ["Please wait", "eventually replaced", "adobe.com/go/"];

    private DictionaryToken Catalog => document.Structure.Catalog.CatalogDictionary;

    /// <summary>Returns the error that advises the user, or null if the pages are the real document.</summary>
    public Problem? Find(int pageCount)
    {
        var embedded = GetEntry(GetEntry(Catalog, "Names"), "EmbeddedFiles");
        if (GetItems(embedded, "Names").Concat(GetItems(Catalog, "AF")).Any(IsEncryptedPayload))
        {
            return PrintProblems.RightsManaged;
        }

        if (embedded is DictionaryToken && GetEntry(Catalog, "Collection") is DictionaryToken)
        {
            return PrintProblems.Portfolio;
        }

        return IsDynamicForm(pageCount) ? PrintProblems.DynamicForm : null;
    }

    /// <summary>Recognizes the wrapper of ISO 32000-2, 7.6.7, and Microsoft's older one.</summary>
    private bool IsEncryptedPayload(IToken file) =>
        GetEntry(file, "AFRelationship") is NameToken { Data: "EncryptedPayload" }
        || (
            GetEntry(file, "F") is IDataToken<string> name
            && name.Data.StartsWith("MicrosoftIRMServices", StringComparison.Ordinal)
        );

    /// <summary>A static XFA form also has ordinary pages and fields, which print well (ISO 32000-1, 12.7.8).</summary>
    private bool IsDynamicForm(int pageCount)
    {
        var form = GetEntry(Catalog, "AcroForm");
        if (GetEntry(form, "XFA") is not (StreamToken or ArrayToken))
        {
            return false;
        }

        // Signing a dynamic form gives it a field, but no more pages.
        var hasFields = GetItems(form, "Fields").Count > 0;
        if (GetEntry(Catalog, "NeedsRendering") is BooleanToken { Data: true })
        {
            return !hasFields || pageCount == 1;
        }

        // Some programs drop that flag when they save a form.
        return !hasFields && pageCount == 1 && HasPlaceholderText();
    }

    private bool HasPlaceholderText()
    {
        try
        {
            var text = document.GetPage(1).Text;
            return Array.Exists(s_placeholderPhrases, phrase => text.Contains(phrase, StringComparison.Ordinal));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            // A page can be printable although its text cannot be extracted.
            return false;
        }
    }

    private IReadOnlyList<IToken> GetItems(IToken? dictionary, string key) =>
        GetEntry(dictionary, key) is ArrayToken array ? array.Data : [];

    private IToken? GetEntry(IToken? dictionary, string key) =>
        document.Structure.TryResolve(dictionary) is DictionaryToken entries
            ? document.Structure.TryResolve(entries.Data.GetValueOrDefault(key))
            : null;
}
