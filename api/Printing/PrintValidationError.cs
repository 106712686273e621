namespace Actors.Api.Printing;

/// <summary>A validation error in the legacy API's format.</summary>
/// <param name="Loc">The error's path: <c>body</c> or <c>query</c>, then property names and array indexes.</param>
internal sealed record PrintValidationError(IReadOnlyList<string> Loc, string Msg, string Type);
