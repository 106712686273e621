namespace Actors.Api.Pdf;

/// <summary>What a part of a document is. The names are the standard structure types (ISO 32000-1, 14.8.4).</summary>
public enum PdfRole
{
    Document,
    Sect,
    H1,
    P,
    Span,
    Figure,
    Table,
    TR,

    /// <summary>The header of a column.</summary>
    TH,
    TD,
}
