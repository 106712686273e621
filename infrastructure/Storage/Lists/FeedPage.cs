namespace Actors.Storage;

/// <summary>One page of a log or feed.</summary>
/// <param name="Items">The entries on this page. The list is empty when the caller has read them all.</param>
/// <param name="Cursor">
/// An opaque position after this page, to send as the next request's <c>cursor</c>. A log that is read oldest first
/// always has one, so that the caller can ask for new entries later. A feed that is read newest first ends with null.
/// </param>
public sealed record FeedPage<T>(IReadOnlyList<T> Items, string? Cursor);
