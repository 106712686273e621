namespace Actors.Api.Tallying;

/// <summary>The link that opens a reader on a phone.</summary>
/// <param name="ReaderId">The reader's public ID.</param>
/// <param name="Url">The URL of the reader page. Anyone with this URL can scan.</param>
public sealed record ReaderLink(Guid ReaderId, string Name, string Url);
