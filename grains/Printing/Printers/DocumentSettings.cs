namespace Actors.Printing;

/// <summary>The conversion and print options for a document.</summary>
/// <param name="Gray">Whether to convert the document to grayscale.</param>
/// <param name="Fill">Whether to crop a photo to fill the page, instead of scaling it to fit.</param>
public sealed record DocumentSettings(PrintOptions Options, bool Gray = false, bool Fill = false);
