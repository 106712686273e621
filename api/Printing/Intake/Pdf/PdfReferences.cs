using UglyToad.PdfPig;
using UglyToad.PdfPig.Tokens;

namespace Actors.Api.Printing;

/// <summary>Follows references in a PDF that may be damaged.</summary>
internal static class PdfReferences
{
    /// <summary>Returns the object that a token refers to, or null if it is missing or cannot be parsed.</summary>
    public static IToken? TryResolve(this Structure document, IToken? token)
    {
        try
        {
            return token is IndirectReferenceToken { Data: var reference }
                ? document.TokenScanner.Get(reference)?.Data
                : token;
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            return null;
        }
    }
}
