namespace Actors.Api.Pages;

/// <summary>A folder of static files that any site may load with CORS. It must contain no private data.</summary>
/// <param name="Path">The folder's path in the web root, with a leading and a trailing slash.</param>
public sealed record CrossOriginFolder(string Path);
