namespace Actors.Api.Problems;

/// <summary>Applies an error format under a path even if no route matches, such as for a wrong HTTP method.</summary>
/// <param name="Path">The path prefix, matched by whole segments.</param>
internal sealed record ErrorShapePath(PathString Path, IErrorShape Shape);
