namespace Actors.Api.Pages;

/// <summary>A page that the service worker downloads for offline use, unless its module is switched off.</summary>
/// <param name="Path">The file's path in the web root, with a leading slash.</param>
public sealed record OfflinePage(ProductModule Module, string Path);
