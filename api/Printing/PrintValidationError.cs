namespace Actors.Api.Printing;

/// <summary>A validation error in print-api's format.</summary>
/// <param name="Loc">Where the invalid value is in the request, such as <c>["body", "options", "copies"]</c>.</param>
internal sealed record PrintValidationError(IReadOnlyList<string> Loc, string Msg, string Type);
