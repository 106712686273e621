namespace Actors.Api.Problems;

/// <summary>
/// Assigns a legacy error format to every URL under a path. It covers requests that match no route, such as those with
/// the wrong HTTP method.
/// </summary>
/// <param name="Path">The path prefix, matched by whole segments.</param>
internal sealed record ErrorShapePath(PathString Path, IErrorShape Shape);
