namespace Actors.Printing;

/// <summary>A request to attach an uploaded PDF to a print file. The PDF is already validated and stored.</summary>
/// <param name="StoredName">The content's name in the file store.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.accept")]
public sealed record AttachPrintContent(string StoredName, int Pages, long Bytes);
