namespace Actors.Printing;

/// <summary>A request to attach validated and stored content to a file.</summary>
/// <param name="StoredName">The content's name in the file store.</param>
[GenerateSerializer, Immutable, Alias("actors.printing.accept")]
public sealed record AcceptPrintContent(string StoredName, int Pages, long Bytes);
