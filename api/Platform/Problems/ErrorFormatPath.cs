namespace Actors.Api.Problems;

/// <summary>
/// Assigns a foreign protocol's error format to every URL under a path. Unlike endpoint metadata, this also covers
/// requests that match no endpoint, such as those with the wrong HTTP method.
/// </summary>
/// <param name="Path">The path prefix, matched by whole segments.</param>
public sealed record ErrorFormatPath(PathString Path, IErrorFormat Format);
