namespace Actors.Api.Pdf;

/// <summary>How text looks.</summary>
/// <param name="Size">The font size in points.</param>
/// <param name="Colour">A colour in the form <c>#rrggbb</c>.</param>
/// <param name="Language">The BCP 47 tag of the text, or null to infer it from the script and the document.</param>
public sealed record TextStyle(double Size, bool Bold = false, string Colour = "#14161c", string? Language = null);
