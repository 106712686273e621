namespace Actors.Api.Printing;

/// <summary>What a PDF page, or an object on it, would put on paper.</summary>
internal enum PdfContent
{
    /// <summary>It can be read, and draws nothing.</summary>
    Blank,

    /// <summary>It draws something.</summary>
    Visible,

    /// <summary>It cannot be read, or everything that it would draw cannot be read.</summary>
    Damaged,
}
